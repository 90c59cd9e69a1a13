//! Draws a run as SVG and HTML with Yew, both for the live page and for saved images. The drawings
//! are the cluster, the grid of a large cluster, the hash ring, the bits on the disks ([`stripe`]),
//! the sequence diagram ([`timeline`]), the space-time diagram that is to scale ([`spacetime`]) and
//! the playback slider ([`scrubber`]). Each takes plain data from
//! [`splitbrain_presentation::player`], and reports the user's input through callbacks.
//!
//! Start with [`cluster::cluster`] and its [`cluster::ClusterProps`], and then read [`spacetime`].
//!
//! Playback has to stay cheap. Between two events nothing is redrawn, because the browser's
//! compositor animates whatever moves ([`glide`]). When a shape changes, a browser repaints its
//! whole bounding box, and without a GPU it copies the rectangle around all changes. To keep those
//! areas small, each drawing is a layer with CSS containment, long shapes that cross the playhead
//! are split into pieces (`spacetime/timed.rs`), text is moved with a transform, and the displayed
//! time is updated only ten times a second.

pub mod cluster;
pub mod figure;
pub mod glide;
pub mod grid;
pub mod held_bars;
pub mod labels;
pub mod lanes;
pub mod logs;
pub mod memo;
pub mod ring;
pub mod ring_labels;
pub mod ring_shares;
pub mod scrubber;
pub mod shapes;
pub mod side_row;
pub mod spacetime;
pub mod stripe;
pub mod surface;
pub mod svg;
pub mod symbols;
pub mod timeline;
