//! What the diagram needs to show what nodes hold. The code for it is in the chunk `figure`.

use std::rc::Rc;

use splitbrain_layout::diagram::bars::Bar;
use splitbrain_presentation::events::diagram::holdings::Held;

use crate::spacetime::laid_out::Source;

#[derive(Clone)]
pub struct HeldLayer {
    pub bars: fn(&[Held], &Source) -> Vec<Bar>,
    pub holdings: Rc<Vec<Held>>,
}

impl PartialEq for HeldLayer {
    fn eq(&self, other: &HeldLayer) -> bool {
        Rc::ptr_eq(&self.holdings, &other.holdings)
    }
}
