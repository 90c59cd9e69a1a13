//! The released methods of `impl dyn Player`, which `tools/shapes.sh` does not see.

use splitbrain::presentation::player::{ParamText, Player, ViolationView};
use splitbrain::scenario::json::Json;

type Object = dyn Player;

const _: fn(&Object, usize) -> &'static str = Object::property_id;
const _: fn(&Object, &str) -> Option<usize> = Object::find_property;
const _: fn(&Object, &ViolationView) -> Json = Object::violation_json;
const _: fn(&Object, &ParamText) -> bool = Object::is_switch;
