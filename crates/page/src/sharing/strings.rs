//! Texts of the dialog for sharing a run.

use crate::strings::words;

words! {
    LINK: "Link", "链接";
    COPY: "Copy", "复制";
    COPIED: "Copied", "已复制";
    COPY_FAILED: "Select it and copy by hand", "请手动选择复制";
    START_HERE: "start at this moment", "从此刻开始";
    EMBED_CODE: "Embed code", "嵌入代码";
    EMBED_FOR: "For", "用于";
    EMBED_SHOWS: "Shows", "显示";
    EMBED_PAGE: "In the page", "放进页面";
    EMBED_ONCE: "Once, in the site's set-up", "在站点设置中（一次）";
    EMBED_TELLS: "start where the picture tells most", "从画面最能说明问题处开始";
    PREVIEW: "Preview", "预览";
    QR: "QR code of the link", "链接的二维码";
    QR_TOO_LONG: "The link is too long for a QR code that phones can read off a screen.",
        "链接太长，手机难以从屏幕上识别它的二维码。";
    NOTHING_UPLOADED: "Nothing is uploaded: everything is in the link.", "不上传任何内容：一切都在链接里。";
    LEN_OK: "fits everywhere", "到处都能用";
    LEN_MAIL: "some mail programs may break it", "有些邮件程序可能会截断它";
    LEN_CHAT: "chats may split it: send the file instead", "聊天软件可能会截断它：请改发文件";
    PICTURES: "Pictures at the playhead", "播放位置的图片";
    PICTURES_HINT: "Dropped or pasted here, they open the run again.", "拖放或粘贴到这里，即可再次打开运行。";
    PICTURE_DIAGRAM: "Space-time diagram", "时空图";
    PICTURE_CLUSTER: "Cluster", "集群";
    PICTURE_RING: "Ring", "环";
    EXPORT: "For other tools", "供其他工具使用";
    EXPORT_MERMAID: "Mermaid", "Mermaid";
    COPY_MERMAID: "Copy what is in view for Mermaid", "复制可见部分（Mermaid）";
    EXPORT_SHIVIZ: "ShiViz", "ShiViz";
    EXPORT_ITF: "ITF trace", "ITF 轨迹";
    EXPORT_EVENTS: "Event log", "事件日志";
    EXPORT_HISTORY: "Client history (EDN)", "客户端历史 (EDN)";
}
