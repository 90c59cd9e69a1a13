//! What clients keep in the store, and what they are asked for in the texts of links: `addbook`,
//! `removebook` and `look` for the shopping cart, `wx3` and `rx` as for every register.

use std::fmt;

use splitbrain_judge::operation::{Action, Value};
use splitbrain_judge::session::Access;
use splitbrain_sim::request_text::RequestText;

use crate::register_clients::{self, key_name, value_text};
use crate::view::phrases::Phrases;

/// What can be in the cart.
pub const ITEMS: [&str; 4] = ["book", "pen", "cup", "hat"];

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Key {
    Cart,
    Register(u8),
}

/// A key with its value.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Data {
    /// It has a bit for each of [`ITEMS`].
    Cart(u8),
    Register(u8, Value),
}

/// Items are indexes into [`ITEMS`].
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Request {
    Add(u8),
    Remove(u8),
    Look,
    Register(Access),
}

impl Key {
    /// What the key holds before anybody has written it.
    pub fn empty(self) -> Data {
        match self {
            Key::Cart => Data::Cart(0),
            Key::Register(key) => Data::Register(key, None),
        }
    }
}

impl Data {
    /// Merges two siblings: a cart gets the items of both, a register the higher number.
    pub fn merge(self, other: Data) -> Data {
        match (self, other) {
            (Data::Cart(items), Data::Cart(others)) => Data::Cart(items | others),
            _ => self.max(other),
        }
    }

    /// The data as text, with these names for the items.
    pub fn text(self, names: [&str; ITEMS.len()]) -> String {
        match self {
            Data::Cart(items) => {
                let inside = names.into_iter().zip(0..).filter(|(_, bit)| items >> bit & 1 == 1);
                format!("{{{}}}", inside.map(|(name, _)| name).collect::<Vec<_>>().join(", "))
            }
            Data::Register(key, value) => format!("{}={}", key_name(key), value_text(value)),
        }
    }
}

impl Request {
    pub fn parse(word: RequestText) -> Result<Request, String> {
        let item = |verb| {
            let name = word.as_str().strip_prefix(verb)?;
            ITEMS.iter().position(|item| *item == name).map(|index| index as u8)
        };
        let look = (word.as_str() == "look").then_some(Request::Look);
        let of_cart =
            look.or(item("add").map(Request::Add)).or(item("remove").map(Request::Remove));
        let of_register = register_clients::requests::parse(word).ok().map(Request::Register);
        of_cart.or(of_register).ok_or_else(|| {
            format!(
                "invalid request \"{word}\": use addbook, removebook (the items are {}), look, \
                 wx3 (write x = 3) or rx (read x)",
                ITEMS.join(", ")
            )
        })
    }

    pub fn key(self) -> Key {
        match self {
            Request::Register(access) => Key::Register(access.key),
            _ => Key::Cart,
        }
    }

    /// What the request makes of the data that was found; `None` if it only reads.
    pub fn change(self, found: Data) -> Option<Data> {
        match (self, found) {
            (Request::Add(item), Data::Cart(items)) => Some(Data::Cart(items | 1 << item)),
            (Request::Remove(item), Data::Cart(items)) => Some(Data::Cart(items & !(1 << item))),
            (Request::Register(Access { key, action: Action::Write(value) }), _) => {
                Some(Data::Register(key, value))
            }
            _ => None,
        }
    }
}

impl fmt::Display for Key {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            Key::Cart => "cart",
            Key::Register(key) => key_name(*key),
        })
    }
}

impl Data {
    pub(crate) fn phrased(&self, phrases: Phrases) -> String {
        match self {
            Data::Register(key, None) => phrases.fill("{}=null", &[&key_name(*key)]),
            _ => self.text(ITEMS),
        }
    }
}

impl fmt::Display for Data {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.phrased(Phrases::ENGLISH))
    }
}

impl Request {
    pub(crate) fn phrased(&self, phrases: Phrases) -> String {
        match self {
            Request::Add(item) => phrases.fill("add {}", &[&ITEMS[usize::from(*item)]]),
            Request::Remove(item) => phrases.fill("remove {}", &[&ITEMS[usize::from(*item)]]),
            Request::Look => phrases.word("view the cart"),
            Request::Register(access) => register_clients::Request(*access).phrased(phrases),
        }
    }
}

impl fmt::Display for Request {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.phrased(Phrases::ENGLISH))
    }
}
