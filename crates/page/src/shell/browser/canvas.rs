//! Paints the marks of the grid on a canvas.

use std::cell::RefCell;
use std::f64::consts::TAU;

use js_sys::{Array, Reflect};
use splitbrain_draw::grid::Painting;
use splitbrain_draw::grid::marks::{DASH, Shape};
use splitbrain_layout::font::FONT_FAMILY;
use splitbrain_layout::{Point, Size};
use wasm_bindgen::JsCast;
use web_sys::{CanvasRenderingContext2d as Context, HtmlCanvasElement};
use yew::NodeRef;

thread_local! {
    /// A cache of the theme's CSS custom properties, because reading one forces a style
    /// recalculation. It is cleared whenever a canvas is set up, as it is for a new theme.
    static COLORS: RefCell<Vec<(&'static str, String)>> = const { RefCell::new(Vec::new()) };
}

pub fn paint(element: &NodeRef, painting: &Painting) {
    let Some(canvas) = element.cast::<HtmlCanvasElement>() else { return };
    let context = canvas.get_context("2d").ok().flatten();
    let Some(context) = context.map(JsCast::unchecked_into::<Context>) else { return };
    if let Some(size) = painting.resized {
        set_up(&canvas, &context, size);
    }
    for rect in painting.cleared {
        context.clear_rect(rect.left, rect.top, rect.width(), rect.height());
    }
    let (mut style, mut font) = (None, None);
    for mark in painting.marks {
        if style.replace((mark.color, mark.opacity)) != Some((mark.color, mark.opacity)) {
            set_color(&canvas, &context, mark.color);
            context.set_global_alpha(mark.opacity);
        }
        if let Shape::Text { font_px, is_bold, .. } = mark.shape
            && font.replace((font_px, is_bold)) != Some((font_px, is_bold))
        {
            let weight = if is_bold { 600 } else { 400 };
            context.set_font(&format!("{weight} {}px {FONT_FAMILY}", font_px as u32));
        }
        draw(&context, &mark.shape);
    }
}

/// Gives the canvas one pixel for each pixel of the screen, which also clears it.
fn set_up(canvas: &HtmlCanvasElement, context: &Context, size: Size) {
    COLORS.take();
    let style = canvas.style();
    let _ = style.set_property("width", &format!("{}px", size.width as u32));
    let _ = style.set_property("height", &format!("{}px", size.height as u32));
    // A presentation magnifies the picture.
    let magnified = (canvas.get_bounding_client_rect().width() / size.width).max(1.0);
    let scale = magnified * web_sys::window().map_or(1.0, |window| window.device_pixel_ratio());
    canvas.set_width((size.width * scale).round() as u32);
    canvas.set_height((size.height * scale).round() as u32);
    let _ = context.scale(scale, scale);
    context.set_text_align("center");
    // `web_sys` has no setter for it.
    let _ = Reflect::set(context, &"fontKerning".into(), &"none".into());
}

fn set_color(canvas: &HtmlCanvasElement, context: &Context, name: &'static str) {
    COLORS.with_borrow_mut(|colors| {
        let index = colors.iter().position(|(known, _)| *known == name).unwrap_or_else(|| {
            let style =
                web_sys::window().and_then(|window| window.get_computed_style(canvas).ok()?);
            let value = style.and_then(|style| style.get_property_value(name).ok());
            colors.push((name, value.unwrap_or_default()));
            colors.len() - 1
        });
        context.set_fill_style_str(&colors[index].1);
        context.set_stroke_style_str(&colors[index].1);
    });
}

fn draw(context: &Context, shape: &Shape) {
    let trace = |points: &[Point]| {
        context.begin_path();
        points.iter().for_each(|point| context.line_to(point.x, point.y));
    };
    match shape {
        Shape::Square(rect) => context.fill_rect(rect.left, rect.top, rect.width(), rect.height()),
        Shape::Disc(centre, radius) => {
            context.begin_path();
            let _ = context.arc(centre.x, centre.y, *radius, 0.0, TAU);
            context.fill();
        }
        Shape::Triangle(corners) => {
            trace(corners);
            context.fill();
        }
        Shape::Line { points, width, is_dashed } => {
            if *is_dashed {
                let _ = context.set_line_dash(&Array::of2(&DASH[0].into(), &DASH[1].into()));
            }
            trace(points);
            context.set_line_width(*width);
            context.stroke();
            if *is_dashed {
                let _ = context.set_line_dash(&Array::new());
            }
        }
        Shape::Text { text, at, .. } => {
            let _ = context.fill_text(text, at.x, at.y);
        }
    }
}
