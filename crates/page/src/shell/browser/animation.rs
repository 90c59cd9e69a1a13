//! The Web Animations API. web-sys has it only among its unstable interfaces.

use std::any::Any;

use js_sys::{Function, JSON, Reflect};
use splitbrain_draw::glide::KEYFRAME_MS;
use wasm_bindgen::{JsCast, JsValue};
use yew::NodeRef;

/// An [`Animate`](splitbrain_draw::glide::Animate).
pub fn animate(element: &NodeRef, start_ms: f64, transforms: &[String]) -> Box<dyn Any> {
    Box::new(Animation::start(element, start_ms, transforms))
}

/// An animation that is cancelled when it is dropped.
struct Animation(JsValue);

impl Animation {
    fn start(element: &NodeRef, start_ms: f64, transforms: &[String]) -> Option<Animation> {
        let element = element.get()?;
        let keyframes = format!(r#"{{"transform":["{}"]}}"#, transforms.join(r#"",""#));
        let duration = KEYFRAME_MS as usize * transforms.len().saturating_sub(1);
        let options = format!(r#"{{"duration":{duration},"fill":"both"}}"#);
        let (keyframes, options) = (JSON::parse(&keyframes).ok()?, JSON::parse(&options).ok()?);
        let animation = method(&element, "animate")?.call2(&element, &keyframes, &options).ok()?;
        // It would otherwise begin when it is first painted, and its mark would jump back.
        Reflect::set(&animation, &"startTime".into(), &start_ms.into()).ok()?;
        Some(Animation(animation))
    }
}

impl Drop for Animation {
    fn drop(&mut self) {
        if let Some(cancel) = method(&self.0, "cancel") {
            // Cancelling does not fail.
            let _ = cancel.call0(&self.0);
        }
    }
}

fn method(object: &JsValue, name: &str) -> Option<Function> {
    Reflect::get(object, &name.into()).ok().map(JsCast::unchecked_into)
}
