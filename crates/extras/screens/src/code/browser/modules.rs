//! The modules that were opened last, in the Cache API. Where it is missing, forbidden or full,
//! nothing is remembered.

use std::rc::Rc;

use js_sys::Array;
use wasm_bindgen::JsValue;

use crate::code::browser::web::{body, call, global, property, response};
use crate::code::remembered::{from_key, kept, key};
use crate::code::work::{Module, Remembered};

const CACHE: &str = "splitbrain.modules";

async fn open() -> Option<JsValue> {
    call(&global("caches"), "open", &[&CACHE.into()]).await
}

/// The cached modules, most recent first.
pub async fn list() -> Vec<Remembered> {
    let Some(cache) = open().await else { return Vec::new() };
    let Some(requests) = call(&cache, "keys", &[]).await else { return Vec::new() };
    let keys = Array::from(&requests).to_vec().into_iter().rev();
    keys.filter_map(|request| from_key(&property(&request, "url").as_string()?)).collect()
}

/// Stores a module as the latest, after removing those for which there is no more room.
pub async fn remember(Module { name, hash, bytes }: &Module) -> Option<()> {
    let new = Remembered { name: name.clone(), hash: hash.clone(), size: bytes.len() };
    let (cache, old) = (open().await?, list().await);
    let kept = kept(&new, &old)?;
    // `put` replaces an entry at once, so it is not lost if the page closes in between.
    for module in old.iter().filter(|module| **module != new && !kept.contains(module)) {
        call(&cache, "delete", &[&key(module).into()]).await?;
    }
    call(&cache, "put", &[&key(&new).into(), &response(bytes)?]).await.map(drop)
}

/// The name and the bytes of the module with this hash.
pub async fn recall(hash: &str) -> Option<(String, Rc<[u8]>)> {
    let module = list().await.into_iter().find(|module| module.hash == hash)?;
    let response = call(&open().await?, "match", &[&key(&module).into()]).await?;
    Some((module.name, body(&response).await?))
}

pub async fn forget() {
    call(&global("caches"), "delete", &[&CACHE.into()]).await;
}
