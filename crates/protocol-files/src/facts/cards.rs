//! Compiles the cards of the front page.

use super::{Facts, by_order, static_text};
use crate::stories::value::{Result, Value, each};

/// Returns the rows of `CARDS`, given the protocols in the order of the gallery.
pub fn cards(protocols: &[&Facts]) -> Result<String> {
    let mut owners = Vec::new();
    let mut guests = Vec::new();
    for facts in protocols {
        match facts.file.get("card") {
            Some(card) if card.table().is_ok() => {
                owners.push((Some(card), (facts.id.as_str(), card)))
            }
            Some(card) => guests.push((facts.id.as_str(), card.string()?, card)),
            None => {}
        }
    }
    let owners = by_order(owners)?;
    let ids: Vec<&str> = owners.iter().map(|(id, _)| *id).collect();
    if let Some((_, owner, at)) = guests.iter().find(|(_, owner, _)| !ids.contains(owner)) {
        return Err(at.unknown("card", owner, &ids));
    }
    let mut rows = String::new();
    for (id, table) in owners {
        let guests = guests.iter().filter(|(_, owner, _)| *owner == id).map(|(guest, ..)| *guest);
        rows += &card(&Vec::from_iter([id].into_iter().chain(guests)), table)?;
    }
    Ok(rows)
}

fn card(protocols: &[&str], card: &Value) -> Result<String> {
    card.allow(&["order", "title", "text", "picture"])?;
    let title = static_text(card.require("title")?)?;
    let text = static_text(card.require("text")?)?;
    let picture = each(card.require("picture")?.list()?, shape)?;
    Ok(format!(
        "Card {{ protocols: &{protocols:?}, picture: &[{picture}], title: {title}, \
         text: {text} }},\n"
    ))
}

fn shape(shape: &Value) -> Result<String> {
    let code = match shape.list()?.first().map_or(Ok(""), Value::string)? {
        "path" => {
            let [_, class, data] = shape.tuple(["\"path\"", "class", "data"])?;
            format!("Path({:?}, {:?})", class.string()?, data.string()?)
        }
        "disc" => {
            let [_, class, numbers @ ..] =
                shape.tuple(["\"disc\"", "class", "x", "y", "radius"])?;
            format!("Disc({:?}, {})", class.string()?, each(numbers, pixels)?)
        }
        "cell" => {
            let [_, class, numbers @ ..] = shape.tuple(["\"cell\"", "class", "x", "y"])?;
            format!("Cell({:?}, {})", class.string()?, each(numbers, pixels)?)
        }
        "crown" => {
            let [_, numbers @ ..] = shape.tuple(["\"crown\"", "x", "y"])?;
            format!("Crown({})", each(numbers, pixels)?)
        }
        other => return Err(shape.unknown("shape", other, &["path", "disc", "cell", "crown"])),
    };
    Ok(format!("Shape::{code}, "))
}

fn pixels(value: &Value) -> Result<String> {
    let pixels = value.number().ok().filter(|pixels| *pixels <= 60);
    Ok(format!("{}, ", pixels.ok_or_else(|| value.expected("0 to 60 pixels"))?))
}
