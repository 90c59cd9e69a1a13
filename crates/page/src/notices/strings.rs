//! Texts of banners and problems.

use crate::strings::words;

words! {
    NOT_FETCHED: "A part of this page could not be fetched: is there a network?",
        "页面的一部分未能加载：网络是否可用?";
    FETCH_AGAIN: "Try again", "重试";
    PASTE: "Paste the whole link", "粘贴完整链接";
    OPEN: "Open", "打开";
    OPEN_GALLERY: "Open the gallery", "打开示例";
}
