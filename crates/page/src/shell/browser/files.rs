//! Opening and saving files.

use std::cell::RefCell;
use std::rc::Rc;

use wasm_bindgen::JsCast;
use wasm_bindgen::JsValue;
use wasm_bindgen::closure::Closure;
use web_sys::{Blob, Document, File, FileList, HtmlAnchorElement, HtmlInputElement, Url};

use crate::shell::store::Store;
use crate::state::msg::Msg;
use crate::state::msg::READ_BYTES_MAX;

/// Shows a file chooser and opens the chosen file.
pub fn pick(document: &Document, store: &Rc<Store>) -> Option<()> {
    let input = document.create_element("input").ok()?;
    let input: HtmlInputElement = input.dyn_into().ok()?;
    input.set_type("file");
    input.set_multiple(true);
    input.set_accept(
        ".sb,.json,.jsonl,.ndjson,.edn,.log,.txt,.out,.wasm,.sbrec,application/json,text/plain,\
         image/svg+xml,image/png,.conf,.yml,.yaml,.csv,.mmd,.mermaid",
    );
    let store = store.clone();
    let chosen = input.clone();
    let on_change = Closure::<dyn FnMut()>::new(move || {
        if let Some(files) = chosen.files() {
            read(&files, &store);
        }
    });
    input.set_onchange(Some(on_change.as_ref().unchecked_ref()));
    on_change.forget();
    input.click();
    Some(())
}

/// Reads files that were chosen or dropped together, and opens them once all of them are there.
pub fn read(files: &FileList, store: &Rc<Store>) {
    let files: Vec<File> = (0..files.length()).filter_map(|nth| files.get(nth)).collect();
    let read: Rc<RefCell<Vec<Option<Vec<u8>>>>> = Rc::new(RefCell::new(vec![None; files.len()]));
    let names: Vec<String> = files.iter().map(File::name).collect();
    for (nth, file) in files.iter().enumerate() {
        let (told, name) = (store.clone(), file.name());
        let failed = Closure::once(move |_: JsValue| told.dispatch(Msg::FileUnreadable { name }));
        let (store, read, names) = (store.clone(), read.clone(), names.clone());
        let done = Closure::once(move |bytes: JsValue| {
            read.borrow_mut()[nth] = Some(js_sys::Uint8Array::new(&bytes).to_vec());
            if read.borrow().iter().any(Option::is_none) {
                return;
            }
            let contents = std::mem::take(&mut *read.borrow_mut()).into_iter().flatten();
            let mut files: Vec<(String, Vec<u8>)> = names.into_iter().zip(contents).collect();
            store.dispatch(match files.len() {
                1 => {
                    let (name, bytes) = files.remove(0);
                    Msg::FileRead { name, bytes }
                }
                _ => Msg::FilesRead { files },
            });
        });
        let blob: &Blob = file;
        // Read one byte more than the largest limit, that of histories, to detect a longer file.
        if let Ok(start) = blob.slice_with_f64_and_f64(0.0, (READ_BYTES_MAX + 1) as f64) {
            let _ = start.array_buffer().then2(&done, &failed);
        }
        done.forget();
        failed.forget();
    }
}

/// Saves a file as a download.
pub fn save(document: &Document, name: &str, bytes: &[u8]) -> Option<()> {
    let parts = js_sys::Array::of1(&js_sys::Uint8Array::from(bytes));
    let blob = Blob::new_with_u8_array_sequence(&parts).ok()?;
    let address = Url::create_object_url_with_blob(&blob).ok()?;
    let link: HtmlAnchorElement = document.create_element("a").ok()?.dyn_into().ok()?;
    link.set_href(&address);
    link.set_download(name);
    link.click();
    Url::revoke_object_url(&address).ok()
}
