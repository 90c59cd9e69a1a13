//! A component that draws again only when its data has changed. One component serves all views:
//! each further one would add some kilobytes to the download.

use std::any::Any;
use std::rc::Rc;

use yew::functional::{Hook, HookContext};
use yew::prelude::*;
use yew::virtual_dom::{Key, VComp};

/// The data of a view and the function that draws it.
trait Drawn {
    fn as_any(&self) -> &dyn Any;
    fn same(&self, other: &dyn Any) -> bool;
    fn draw(&self, ctx: &mut HookContext) -> Html;
}

struct Made<P> {
    draw: fn(&P) -> Html,
    of: P,
}

struct Hooked<P> {
    draw: fn(&P, &mut HookContext) -> Html,
    of: P,
}

impl<P: PartialEq + 'static> Drawn for Made<P> {
    fn as_any(&self) -> &dyn Any {
        self
    }

    fn same(&self, other: &dyn Any) -> bool {
        let other = other.downcast_ref::<Made<P>>();
        other
            .is_some_and(|other| std::ptr::fn_addr_eq(self.draw, other.draw) && self.of == other.of)
    }

    fn draw(&self, _: &mut HookContext) -> Html {
        (self.draw)(&self.of)
    }
}

impl<P: PartialEq + 'static> Drawn for Hooked<P> {
    fn as_any(&self) -> &dyn Any {
        self
    }

    fn same(&self, other: &dyn Any) -> bool {
        other.downcast_ref::<Hooked<P>>().is_some_and(|other| self.of == other.of)
    }

    fn draw(&self, ctx: &mut HookContext) -> Html {
        (self.draw)(&self.of, ctx)
    }
}

/// Lets a view use the hooks of the component around it.
struct Draw<'a>(&'a dyn Drawn);

impl Hook for Draw<'_> {
    type Output = Html;

    fn run(self, ctx: &mut HookContext) -> Html {
        self.0.draw(ctx)
    }
}

fn use_drawn(drawn: &dyn Drawn) -> Draw<'_> {
    Draw(drawn)
}

#[derive(Properties)]
struct FrameProps {
    drawn: Rc<dyn Drawn>,
}

impl PartialEq for FrameProps {
    fn eq(&self, other: &FrameProps) -> bool {
        self.drawn.same(other.drawn.as_any())
    }
}

#[component]
fn Frame(props: &FrameProps) -> Html {
    use_drawn(&*props.drawn)
}

/// Draws `draw(&props)`, and draws it again only when `props` has changed.
pub fn memo<P: PartialEq + 'static>(draw: fn(&P) -> Html, of: P) -> Html {
    framed(Rc::new(Made { draw, of }), None)
}

/// The same for a view with hooks. The key tells it from views with other hooks that may take its
/// place.
pub fn memo_with_hooks<P: PartialEq + 'static>(
    key: Key,
    draw: fn(&P, &mut HookContext) -> Html,
    of: P,
) -> Html {
    framed(Rc::new(Hooked { draw, of }), Some(key))
}

/// Draws a view at once, or lets it wait in the store's queue.
#[derive(Clone, Default, PartialEq)]
pub struct DrawQueueHandle(pub Option<Callback<Html, Html>>);

impl DrawQueueHandle {
    pub fn draw(&self, view: Html) -> Html {
        match &self.0 {
            Some(queued) => queued.emit(view),
            None => view,
        }
    }
}

/// The same as [`memo`], for one view of a list.
pub fn memo_in_list<P: PartialEq + 'static>(key: u32, draw: fn(&P) -> Html, of: P) -> Html {
    framed(Rc::new(Made { draw, of }), Some(key.into()))
}

fn framed(drawn: Rc<dyn Drawn>, key: Option<Key>) -> Html {
    VComp::new::<Frame>(Rc::new(FrameProps { drawn }), key).into()
}
