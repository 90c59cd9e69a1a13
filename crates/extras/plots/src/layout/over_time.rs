//! Numbers over the time of a run.

use splitbrain_layout::{Point, Rect, Size};
use splitbrain_presentation::measures::Unit;
use splitbrain_sim::time::Time;

use crate::layout::frame::{self, LINE, Y_TICK_ROOM};
use crate::layout::scale::Scale;
use crate::layout::scene::{Scene, Series};

/// The least room for the ticks on the left, so that plots above each other share their time axis.
const TICKS_WIDTH_MIN: f64 = 22.0;
/// The number of line styles.
pub const LINE_STYLES: usize = 5;

/// A plot of curves on shared axes, from time 0 to `until`. The first curve has the line style
/// number `style`, and each further curve the next one.
pub fn curves_over_time(curves: &[&[(Time, i64)]], until: Time, style: usize, size: Size) -> Scene {
    let highest = curves.iter().copied().flatten().map(|(_, number)| *number).fold(1, i64::max);
    let values = Scale::linear(0.0, highest as f64, Unit::Count, 2.0);
    let times = Scale::linear(0.0, until.us() as f64, Unit::Micros, 5.0);
    let ticks = values.ticks();
    let left = frame::widest(ticks.iter().map(|(_, text)| text)).max(TICKS_WIDTH_MIN) + Y_TICK_ROOM;
    let area = Rect { left, top: LINE / 2.0, right: size.width, bottom: size.height - 1.5 * LINE };
    let x = |share: f64| area.left + share * area.width();
    let mut scene = Scene { size, ..Scene::default() };
    scene.y_axis(&area, &ticks);
    let ticks = times.ticks().into_iter().map(|(share, text)| (x(share), text + " ms"));
    scene.x_axis(area.bottom, &ticks.collect::<Vec<_>>());
    for (curve, style) in curves.iter().zip(style..) {
        let points = curve.iter().map(|(time, number)| {
            let share = values.share(*number as f64).max(0.0);
            Point::new(x(times.share(time.us() as f64)), area.bottom - share * area.height())
        });
        scene.curves.push(Series { style: style % LINE_STYLES, points: points.collect() });
    }
    scene
}
