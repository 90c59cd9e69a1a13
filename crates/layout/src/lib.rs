//! Computes the geometry of drawings, with pure functions from data and a size to positions in
//! pixels. This file has the types that all drawings share: [`Point`], [`Size`] and [`Rect`].
//!
//! Start with [`diagram::draw`] for the space-time diagram, and [`ring::RingMap`] for the hash
//! ring. The cluster's picture and the sequence diagram have crates of their own,
//! `splitbrain-stage` and `splitbrain-timeline`.
//!
//! Transcendental functions come from `libm`. Those of `std` differ between platforms in the last
//! bit, and a picture must have the same bytes natively and in WebAssembly.

pub mod annotations;
pub mod axes;
pub mod byzantine_line;
pub mod cut_gesture;
pub mod diagram;
pub mod drag_preview;
pub mod font;
pub mod grid;
pub mod label_placer;
pub mod lane_bars;
pub mod lane_crowd;
mod lane_order;
pub mod lane_overlay;
pub mod message_hue;
pub mod ring;
pub mod side_row;

/// A position or a vector in pixels. `x` grows to the right, and `y` grows downwards.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub struct Point {
    pub x: f64,
    pub y: f64,
}

impl Point {
    pub const fn new(x: f64, y: f64) -> Point {
        Point { x, y }
    }

    /// Interpolates linearly between this point, at `share` 0, and `other`, at `share` 1.
    pub fn towards(self, other: Point, share: f64) -> Point {
        Point::new(self.x + (other.x - self.x) * share, self.y + (other.y - self.y) * share)
    }

    pub fn distance(self, other: Point) -> f64 {
        // IEEE 754 fixes a square root's result, and pixels need no guard against overflow.
        let (dx, dy) = (self.x - other.x, self.y - other.y);
        (dx * dx + dy * dy).sqrt()
    }

    /// The point `by` px away along the unit vector `direction`.
    pub fn along(self, direction: Point, by: f64) -> Point {
        Point::new(self.x + direction.x * by, self.y + direction.y * by)
    }

    /// The unit vector towards another point; to the right if the points coincide.
    pub fn direction(self, other: Point) -> Point {
        let length = self.distance(other);
        if length < 1e-9 {
            return Point::new(1.0, 0.0);
        }
        Point::new((other.x - self.x) / length, (other.y - self.y) / length)
    }

    /// The unit vector at an angle, in turns clockwise from the right.
    ///
    /// The angle is reduced to within an eighth of a turn of an axis, where short Taylor series are
    /// accurate to 1e-7. The standard trigonometric functions would add kilobytes to the download.
    pub fn at_turn(turns: f64) -> Point {
        let quarters = (turns * 4.0).round();
        let angle = (turns * 4.0 - quarters) * std::f64::consts::FRAC_PI_2;
        let square = angle * angle;
        let [sin, cos] = [[72.0, 42.0, 20.0, 6.0], [56.0, 30.0, 12.0, 2.0]]
            .map(|divisors| divisors.iter().fold(1.0, |rest, by| 1.0 - square / by * rest));
        let sin = angle * sin;
        match (quarters as i64).rem_euclid(4) {
            0 => Point::new(cos, sin),
            1 => Point::new(-sin, cos),
            2 => Point::new(-cos, -sin),
            _ => Point::new(sin, -cos),
        }
    }

    /// Returns this vector rotated by 90° clockwise.
    pub fn turned(self) -> Point {
        Point::new(-self.y, self.x)
    }
}

/// A width and a height in pixels.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub struct Size {
    pub width: f64,
    pub height: f64,
}

impl Size {
    pub const fn new(width: f64, height: f64) -> Size {
        Size { width, height }
    }
}

/// An axis-aligned rectangle in pixels.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub struct Rect {
    pub left: f64,
    pub top: f64,
    pub right: f64,
    pub bottom: f64,
}

impl Rect {
    pub const fn new(left: f64, top: f64, width: f64, height: f64) -> Rect {
        Rect { left, top, right: left + width, bottom: top + height }
    }

    /// Returns a rectangle of the given size that is centred on `centre`.
    pub fn around(centre: Point, width: f64, height: f64) -> Rect {
        Rect::new(centre.x - width / 2.0, centre.y - height / 2.0, width, height)
    }

    /// Returns whether two rectangles intersect. Touching edges do not count.
    pub fn overlaps(&self, other: &Rect) -> bool {
        self.left < other.right
            && other.left < self.right
            && self.top < other.bottom
            && other.top < self.bottom
    }

    pub fn is_inside(&self, outer: &Rect) -> bool {
        self.left >= outer.left
            && self.right <= outer.right
            && self.top >= outer.top
            && self.bottom <= outer.bottom
    }

    pub fn width(&self) -> f64 {
        self.right - self.left
    }

    pub fn height(&self) -> f64 {
        self.bottom - self.top
    }

    pub fn centre(&self) -> Point {
        Point::new((self.left + self.right) / 2.0, (self.top + self.bottom) / 2.0)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn directions_are_those_of_trigonometry() {
        for step in -900..900 {
            let turns = f64::from(step) / 300.0;
            let (sin, cos) = libm::sincos(turns * std::f64::consts::TAU);
            let near = Point::at_turn(turns).distance(Point::new(cos, sin));
            assert!(near < 1e-7, "{turns} turns: {near}");
        }
    }
}
