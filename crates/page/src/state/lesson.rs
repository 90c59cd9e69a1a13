//! Whether the open run is a lesson of the course.

use splitbrain_narration::story::subject::has_story_of_gallery;

use crate::state::course::Lesson;
use crate::state::model::{Model, Place};

impl Model {
    /// The lesson that is open, unless it has been turned into the user's own story.
    pub fn lesson(&self) -> Option<Lesson> {
        if self.text.is_written() {
            return None;
        }
        Lesson::of(self.run()?.edited().base?)
    }

    /// That lesson, if the reader is taking it: a figure only shows it, and somebody's question
    /// only starts from it.
    pub fn lesson_taken(&self) -> Option<Lesson> {
        let is_page = self.place == Place::Run && !self.is_figure();
        let is_question = self.story.question.is_some();
        if is_page && !is_question { self.lesson() } else { None }
    }

    /// The lesson that the reader is taking, if they have edited its run or its notes.
    pub fn changed_lesson(&self) -> Option<Lesson> {
        let lesson = self.lesson_taken()?;
        let is_intact = self.is_original() && has_story_of_gallery(self.run()?.edited());
        (!is_intact).then_some(lesson)
    }
}
