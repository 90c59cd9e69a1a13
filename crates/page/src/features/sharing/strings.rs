//! Texts of Share.

use splitbrain_base::lang::{Lang, LocalizedText};
use splitbrain_base::{localized, text, words};

words! {
    DIAGRAM_WITHOUT_LINK: "No link can hold this text. Save it as a file.",
        "链接放不下这段文本，请保存为文件。";
    QUESTION: "Question", "问题";
    QUESTION_HINT: "What happens if…?", "如果……会怎样？";
    OWN_ANSWER: "Your answer", "你的答案";
    ANSWER_HINT: "Optional. The simulated result is shown too.", "可不填。模拟结果总会显示。";
    AS_IT_IS: "Your reader will see the page as it is now.", "读者看到的就是现在这个页面。";
    PICTURE: "Picture", "画面";
    THE_START: "The start", "开头";
    THE_END: "The end", "结尾";
    OR_PLAYHEAD: "Or drag the playhead.", "也可以拖动播放位置。";
    SKIPS_PREDICTIONS:
        "This is after your first question. Choose “The start” to let your reader predict.",
        "此时已过了你的第一个问题。想让读者预测，请选择“开头”。";
    COPY_LINK: "Copy link", "复制链接";
    COPY_WITH_ANSWER: "Copy with the answer", "连同答案复制";
    MORE_WAYS: "File, QR code and exports", "文件、二维码和导出";
    LOWER: "Look at the page", "查看页面";
    RAISE: "Back to Share", "回到分享";
    LINK: "Link", "链接";
    EMBED: "Embed", "嵌入";
    IMAGE: "Image", "图片";
    HAS_ERROR: "The text has an error, so its figure would not play. Correct it under Write first.",
        "文本有错误，嵌入的图无法播放。请先在“编写”中改正。";
    OUTDATED:
        "The link holds the last version that ran, not the text in the editor. “Save as file” saves that text.",
        "链接包含的是最后一个能运行的版本，而不是编辑器中的文本。存为文件可以保存该文本。";
    README: "For a README", "用于 README";
    README_CODE: "Save both files beside your README, and add this to it",
        "把两个文件保存在 README 旁边，再把这段代码加入 README";
    LIGHT: "Light", "浅色";
    DARK: "Dark", "深色";
    LOCAL:
        "This link opens only on this computer. Others can add its part from ? or # on to the address of their own Splitbrain.",
        "这个链接只能在本机打开。其他人可以把从 ? 或 # 开始的部分接在自己的 Splitbrain 地址后面。";
    COPY: "Copy", "复制";
    COPIED: "Copied", "已复制";
    COPY_FAILED:
        "The browser doesn’t let this page copy. The text is selected, so press Ctrl+C or ⌘C.",
        "浏览器不允许此页面复制。文本已选中，请按 Ctrl+C 或 ⌘C。";
    EMBED_CODE: "Embed code", "嵌入代码";
    EMBED_FOR: "Format", "格式";
    EMBED_SHOWS: "Layout", "布局";
    EMBED_PAGE: "Add to your page", "添加到页面";
    HTML_HINT: "For any page that can load a script. The figure follows that page’s theme.",
        "适用于任何能加载脚本的页面。图会跟随该页面的主题。";
    IFRAME_HINT:
        "For a wiki or a blog that allows frames but no scripts. On a dark page, change its theme to dark.",
        "适用于允许框架、但不允许脚本的 wiki 或博客。用在深色页面时，请把 theme 改为 dark。";
    MARKDOWN_HINT:
        "For MkDocs, Sphinx, VitePress, Docusaurus or mdBook, with Splitbrain’s plugin.",
        "适用于装有 Splitbrain 插件的 MkDocs、Sphinx、VitePress、Docusaurus 或 mdBook。";
    PREVIEW: "Preview", "预览";
    QR: "QR code of the link", "链接的二维码";
    QR_TOO_LONG: "The link is too long for a QR code that phones can scan.",
        "链接太长，手机难以从屏幕上识别它的二维码。";
    NOTHING_UPLOADED: "Nothing is uploaded: the link contains the whole run.",
        "不会上传任何内容：链接包含整个运行。";
    SAVE_TRACE: "Save trace", "保存轨迹";
    EXPERIMENT_HINT:
        "Nothing is uploaded: the link describes the experiment, and each reader’s browser computes the same results.",
        "不会上传任何内容：链接描述了整个实验，每位读者的浏览器都会算出相同的结果。";
    LEN_MAIL: "some email clients may break it", "有些邮件程序可能会截断它";
    LEN_CHAT: "chat apps may split it, so send the file instead",
        "聊天软件可能会截断它：请改发文件";
    PICTURES: "Save as image", "保存为图片";
    PICTURES_HINT:
        "A GIF plays the run with its notes, in a slide or a chat. Drop a saved SVG or PNG here to reopen its run.",
        "GIF 可在幻灯片或聊天中播放运行及其说明。把保存的 SVG 或 PNG 拖到这里，即可重新打开运行。";
    IMPORTED_PICTURES_HINT: "A picture holds only what it shows, and not your file.",
        "图片只包含画出的内容，不包含你的文件。";
    HOLDS_FILE:
        "The link and the code hold your whole file, including what is not drawn. Check it for passwords and tokens first.",
        "链接和代码包含你的整个文件，包括没有画出的内容。请先检查其中有没有密码和令牌。";
    NOT_EXPORTED: "Not exported", "未导出";
    GIF_RECORDING: "Recording the GIF…", "正在录制 GIF……";
    GIF_FAILED: "The GIF could not be recorded. Try again, or save the self-playing SVG.",
        "无法录制 GIF。请重试，或改为保存自动播放的 SVG。";
    PICTURE_DIAGRAM: "Timeline", "时间线";
    PICTURE_CLUSTER: "Cluster", "集群";
    PICTURE_RING: "Ring", "哈希环";
    ANIMATION: "Self-playing SVG", "自动播放的 SVG";
    EXPORT: "Export", "导出";
    EXPORT_MERMAID: "Mermaid", "Mermaid";
    COPY_MERMAID: "Copy visible range as Mermaid", "复制可见部分（Mermaid）";
    EXPORT_SHIVIZ: "ShiViz", "ShiViz";
    EXPORT_ITF: "ITF trace", "ITF 轨迹";
    EXPORT_EVENTS: "Event log", "事件日志";
    EXPORT_HISTORY: "Client history (EDN)", "客户端历史 (EDN)";
}

pub fn gif_saved(kilobytes: usize, lang: Lang) -> String {
    text!(lang, "The GIF is ready ({kilobytes} KB).", "GIF 已生成（{kilobytes} KB）。")
}

/// The warning for whoever shares a text with an error, or opens its link.
pub fn text_error(line: u32, why: &LocalizedText) -> LocalizedText {
    localized!(
        "This run may lack steps, because its text has an error. Line {line}: {}",
        "这次运行可能缺少一些步骤，因为它的文本有错误。第 {line} 行：{}",
        why
    )
}
