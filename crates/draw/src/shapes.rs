//! The shapes of a drawing as data, so that a crowd of them can be drawn as a few paths.

use yew::prelude::*;

/// The number of shapes up to which each is an element of its own. A browser lays out and paints
/// one long path sooner than many short ones.
pub(crate) const SINGLE_MAX: usize = 60;

/// A group of paths.
pub struct Shape {
    class: String,
    /// The class and the outline of each path.
    paths: Vec<(&'static str, String)>,
}

impl Shape {
    /// A group without paths. Empty names among its classes are left out.
    pub fn new(classes: &[&str]) -> Shape {
        let mut class = String::new();
        for name in classes.iter().filter(|name| !name.is_empty()) {
            class.push_str(if class.is_empty() { "" } else { " " });
            class.push_str(name);
        }
        Shape { class, paths: Vec::new() }
    }

    pub fn add(&mut self, class: &'static str, outline: String) {
        self.paths.push((class, outline));
    }

    fn join(&mut self, other: Shape) {
        for (class, outline) in other.paths {
            match self.paths.iter_mut().find(|(known, _)| *known == class) {
                Some((_, outlines)) => outlines.push_str(&outline),
                None => self.add(class, outline),
            }
        }
    }
}

pub(crate) fn class_if(holds: bool, class: &str) -> &str {
    if holds { class } else { "" }
}

/// Draws the shapes. In a crowd, those that look alike are one group.
pub(crate) fn draw_shapes(shapes: Vec<Shape>) -> Html {
    if shapes.len() > SINGLE_MAX { draw_joined(shapes) } else { draw_each(shapes) }
}

/// Draws the shapes that look alike as one group.
pub(crate) fn draw_joined(shapes: Vec<Shape>) -> Html {
    draw_each(joined(shapes))
}

fn draw_each(shapes: Vec<Shape>) -> Html {
    let groups = shapes.into_iter().map(|Shape { class, paths }| {
        let paths =
            paths.into_iter().map(|(class, d)| html! { <path class={classes!(class)} {d} /> });
        html! { <g {class}>{ for paths }</g> }
    });
    groups.collect()
}

fn joined(shapes: Vec<Shape>) -> Vec<Shape> {
    let mut groups: Vec<Shape> = Vec::new();
    for shape in shapes {
        match groups.iter_mut().find(|group| group.class == shape.class) {
            Some(group) => group.join(shape),
            None => groups.push(shape),
        }
    }
    groups
}
