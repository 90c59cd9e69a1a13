//! Small pictures of runs. What they consist of was computed when the file with the stories was
//! made (`crates/page/tests/it/small_pictures.rs`).

use splitbrain_draw::svg::{cross, head, line};
use splitbrain_layout::Point;
use yew::prelude::*;

const HEAD: f64 = 4.0;
const CROSS: f64 = 2.0;

/// Draws groups that are separated by `;`: each is a class, `:`, and numbers.
pub fn small_picture(groups: &str) -> Html {
    let shapes = groups.split(';').filter_map(|group| group.split_once(':'));
    let shapes = shapes.map(|(class, numbers)| match class.starts_with("arc") {
        // The parts of a circle that belong to one node: lengths of gaps and arcs in turn.
        true => html! {
            <circle
                class={class.to_string()} cx="86" cy="43" r="30" pathLength="1000"
                stroke-dasharray={numbers.to_string()}
            />
        },
        false => lines(class, numbers),
    });
    html! {
        <svg class="small-picture" viewBox="0 0 172 86" aria-hidden="true">{ for shapes }</svg>
    }
}

/// Four numbers for each line or box: two opposite ends.
fn lines(class: &str, numbers: &str) -> Html {
    let numbers: Vec<i32> = numbers.split(' ').filter_map(|number| number.parse().ok()).collect();
    let (mut lines, mut ends) = (String::new(), String::new());
    for ends_of_line in numbers.chunks_exact(4) {
        let [x, y, to_x, to_y] = [0, 1, 2, 3].map(|index| f64::from(ends_of_line[index]));
        let (from, to) = (Point::new(x, y), Point::new(to_x, to_y));
        if class == "down" {
            lines.push_str(&format!("M{x} {y}H{to_x}V{to_y}H{x}z"));
            continue;
        }
        lines.push_str(&line(from, to));
        if class.starts_with("lost") {
            ends.push_str(&cross(to, CROSS));
        } else if class != "lane" {
            ends.push_str(&head(from, to, HEAD));
        }
    }
    html! {
        <g class={class.to_string()}>
            <path d={lines} />
            <path class="end" d={ends} />
        </g>
    }
}
