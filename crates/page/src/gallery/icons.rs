//! The picture of each question on the front door.

use yew::prelude::*;

/// The protocols that most people ask for, in that order: shapes with their class, in a square of
/// 78 pixels.
const ICONS: &[(&str, &[(&str, &str)])] = &[
    (
        "paxos",
        &[
            ("link", "M14 39L60 12M14 39H64M14 39L60 66"),
            (
                "node",
                "M5.5 39a8.5 8.5 0 1 0 17 0a8.5 8.5 0 1 0 -17 0zM51.5 66a8.5 8.5 0 1 0 17 0a8.5 8.5 0 1 0 -17 0z",
            ),
            (
                "node chosen",
                "M51.5 12a8.5 8.5 0 1 0 17 0a8.5 8.5 0 1 0 -17 0zM55.5 39a8.5 8.5 0 1 0 17 0a8.5 8.5 0 1 0 -17 0z",
            ),
        ],
    ),
    (
        "raft",
        &[
            ("node", "M1.5 16a9.5 9.5 0 1 0 19 0a9.5 9.5 0 1 0 -19 0z"),
            (
                "node",
                "M5 16a6 6 0 1 0 12 0a6 6 0 1 0 -12 0zM4 40a7 7 0 1 0 14 0a7 7 0 1 0 -14 0zM4 64a7 7 0 1 0 14 0a7 7 0 1 0 -14 0z",
            ),
            (
                "entry",
                "M26 10h11v12H26zM38 10h11v12H38zM50 10h11v12H50zM26 34h11v12H26zM38 34h11v12H38zM50 34h11v12H50zM26 58h11v12H26zM38 58h11v12H38z",
            ),
            ("node", "M62 10h11v12H62z"),
        ],
    ),
    (
        "commit",
        &[
            ("link", "M39 14L14 56M39 14L64 56"),
            (
                "node",
                "M29.5 14a9.5 9.5 0 1 0 19 0a9.5 9.5 0 1 0 -19 0zM1 56a13 13 0 1 0 26 0a13 13 0 1 0 -26 0zM51 56a13 13 0 1 0 26 0a13 13 0 1 0 -26 0z",
            ),
            (
                "node open",
                "M10.6 53v-2.6a3.4 3.4 0 0 1 6.8 0V53M60.6 53v-2.6a3.4 3.4 0 0 1 6.8 0V53",
            ),
            ("lock", "M8.5 53h11v8.5h-11zM58.5 53h11v8.5h-11z"),
        ],
    ),
    (
        "ring",
        &[
            ("arc h-blue", "M40 7A32 32 0 0 1 66 23M15 18A32 32 0 0 1 38 7"),
            ("arc h-orange", "M68 25A32 32 0 0 1 70 46M11 55A32 32 0 0 1 14 20"),
            ("arc h-sky", "M70 48A32 32 0 0 1 55 66"),
            ("arc h-green", "M53 68A32 32 0 0 1 34 71"),
            ("arc h-pink", "M32 70A32 32 0 0 1 13 57"),
        ],
    ),
    (
        "register",
        &[
            ("link", "M16 39H62"),
            ("cut", "M39 8V70"),
            ("node chosen", "M2 39a13 13 0 1 0 26 0a13 13 0 1 0 -26 0z"),
            ("node", "M50 39a13 13 0 1 0 26 0a13 13 0 1 0 -26 0z"),
        ],
    ),
    (
        "lock",
        &[
            ("link", "M14 16L54 34M14 62L54 44"),
            (
                "node",
                "M4 16a10 10 0 1 0 20 0a10 10 0 1 0 -20 0zM4 62a10 10 0 1 0 20 0a10 10 0 1 0 -20 0z",
            ),
            ("node open", "M57.5 36v-5.5a6.5 6.5 0 0 1 13 0V36"),
            ("lock", "M52 36h24v17h-24z"),
        ],
    ),
];

/// The place of a protocol among those with a picture.
pub fn place(protocol: &str) -> Option<usize> {
    ICONS.iter().position(|(id, _)| *id == protocol)
}

/// `None` for a protocol without a picture.
pub fn icon(protocol: &str) -> Option<Html> {
    let (_, shapes) = &ICONS[place(protocol)?];
    let shapes = shapes.iter().map(|(class, d)| html! { <path class={*class} d={*d} /> });
    Some(html! { <svg class="sign" viewBox="0 0 78 78" aria-hidden="true">{ for shapes }</svg> })
}
