//! The figures of a test's run, by which the Gossip Glomers challenges are graded.

use splitbrain_base::lang::StaticText;
use splitbrain_maelstrom::Latencies;
use splitbrain_page::ui::strings::sentences;
use splitbrain_sim::time::Time;
use yew::prelude::*;

use crate::code::results::ShownProps;
use crate::code::strings as words;

pub fn statistics(ShownProps { ui, shown }: &ShownProps) -> Html {
    let report = &shown.trace.report;
    let figures = &report.statistics;
    let total = report.statistics.operations.total();

    let row = |label: StaticText, value: String| {
        html! { <tr><th scope="row">{ ui.t(label) }</th><td>{ value }</td></tr> }
    };
    let latencies = |caption: StaticText, of: Latencies| {
        let ms = |us| format!("{} ms", sentences::ms_short(Time(us)));
        html! {
            <table class="kv">
                <caption>{ ui.t(caption) }</caption>
                <tbody>
                    { row(words::MEDIAN, ms(of.median_us)) }
                    { row(StaticText::same("p95"), ms(of.p95_us)) }
                    { row(StaticText::same("p99"), ms(of.p99_us)) }
                    { row(words::MAXIMUM, ms(of.max_us)) }
                </tbody>
            </table>
        }
    };

    // As on the command line, availability rounds down, so that 100% means every operation.
    // Messages per operation round to nearest.
    let available = (figures.operations.ok * 10_000).checked_div(total);
    let per_operation = (figures.server_messages * 100 + total / 2).checked_div(total);
    let decimal = |hundredths: u64| format!("{}.{:02}", hundredths / 100, hundredths % 100);

    html! {
        <>
            <h2>{ ui.t(words::STATISTICS) }</h2>
            <table class="kv test-figures">
                <tbody>
                    { row(words::OPERATIONS, total.to_string()) }
                    { row(words::SUCCEEDED, figures.operations.ok.to_string()) }
                    { row(words::FAILED, figures.operations.failed.to_string()) }
                    { row(words::UNKNOWN, figures.operations.unknown.to_string()) }
                    { for available.map(|share| row(words::AVAILABILITY, decimal(share) + "%")) }
                    { row(words::SERVER_MESSAGES, figures.server_messages.to_string()) }
                    { for per_operation.map(|count| row(words::PER_OPERATION, decimal(count))) }
                </tbody>
            </table>
            { for figures.latency.map(|of| latencies(words::REQUEST_LATENCY, of)) }
            { for figures.stable_latency.map(|of| latencies(words::STABLE_LATENCY, of)) }
            <p class="hint trace-hash">
                { ui.t(words::TRACE_HASH) }{ " " }<code>{ format!("{:016x}", report.hash) }</code>
            </p>
        </>
    }
}
