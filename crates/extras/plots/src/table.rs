//! The numbers of a plot as a table, for screen readers.

use std::rc::Rc;

use splitbrain_base::lang::{Lang, StaticText};
use splitbrain_experiment::numbers::{self, capitalized, count, no_value};
use splitbrain_experiment::plot::{PlotData, PlotKind};
use splitbrain_experiment::setting::Setting;
use splitbrain_experiment::statistics::{Sample, Statistic};
use splitbrain_presentation::measures::Unit;
use yew::prelude::*;

const SETTING: StaticText = StaticText::new("Setting", "配置");
const RUNS: StaticText = StaticText::new("Runs", "运行次数");
const INTERVALS: StaticText =
    StaticText::new(", with 95% confidence intervals", "，括号内为 95% 置信区间");

pub fn table((data, kind, statistic, lang): &(Rc<PlotData>, PlotKind, Statistic, Lang)) -> Html {
    use Statistic::{Max, Min};
    let (unit, lang) = (data.measure.unit(), *lang);
    let mut statistics = match kind {
        PlotKind::Cdf => {
            vec![Min, Statistic::P10, Statistic::MEDIAN, Statistic::P90, Statistic::P99, Max]
        }
        _ => vec![*statistic],
    };
    if *kind == PlotKind::Line && unit != Unit::Flag {
        statistics
            .extend([Statistic::P10, Statistic::P90].into_iter().filter(|it| it != statistic));
    }

    let row = |(setting, sample): (&Setting, &Sample)| {
        let cell = |statistic: &Statistic| {
            let text = sample.estimate(*statistic).map(|it| numbers::estimate(&it, unit, lang));
            html! { <td>{ text.unwrap_or_default() }</td> }
        };
        html! {
            <tr>
                <th scope="row">{ &setting.label }</th>
                <td>{ count(sample.len()) }</td>
                <td>{ count(sample.unfinished().len()) }</td>
                { for statistics.iter().map(cell) }
            </tr>
        }
    };

    let fixed = [SETTING.get(lang), RUNS.get(lang), no_value(unit, lang)].map(String::from);
    let headers = fixed.into_iter().chain(statistics.iter().map(|statistic| statistic.title(lang)));
    let headers = headers.map(|text| html! { <th scope="col">{ capitalized(&text) }</th> });
    let caption = capitalized(data.measure.title().get(lang)) + INTERVALS.get(lang);

    html! {
        <div class="hidden">
            <table>
                <caption>{ caption }</caption>
                <thead><tr>{ for headers }</tr></thead>
                <tbody>{ for data.grid.settings.iter().zip(&data.samples).map(row) }</tbody>
            </table>
        </div>
    }
}
