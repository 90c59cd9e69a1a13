//! Texts of the view.

use splitbrain_base::words;

words! {
    TITLE: "Which keys move?", "哪些键会迁移？";
    INTRO:
        "Paste a list of servers, or a configuration of nginx or twemproxy. Nothing is uploaded.",
        "粘贴服务器列表，或 nginx、twemproxy 的配置。不会上传任何内容。";
    FORMATS: "Formats and limits", "格式与限制";
    BEFORE: "Servers before", "变更前的服务器";
    AFTER: "Servers after", "变更后的服务器";
    SWAP: "Swap", "交换";
    OPEN: "Open…", "打开…";
    CLEAR: "Clear", "清除";
    METHOD: "Software or algorithm", "软件或算法";
    AUTOMATIC: "Automatic", "自动";
    NOT_CHOSEN: "Unknown: ring or h(x) mod n", "未知：哈希环或 h(x) mod n";
    SOFTWARE: "Software", "软件";
    ALGORITHMS: "Algorithms", "算法";
    CHOOSE_SOFTWARE:
        "A list doesn’t say how your client places keys. Many, like python-memcached, use modulo.",
        "列表本身不能说明客户端如何放置键。许多客户端（如 python-memcached）使用取模（modulo）。";
    FOR_A_RING:
        "The details below are for a ring. Choose your software or algorithm to see its own.",
        "以下细节针对哈希环。选择你使用的软件或算法，可以查看它的结果。";
    ONE_LIST:
        "Paste the other list too, or copy this one and edit it.",
        "请再粘贴另一个列表，或复制这个列表后修改。";
    COPY_OTHER: "Copy other list", "复制另一列表";
    RING: "Ring", "哈希环";
    POOL: "Upstream or pool", "upstream 或 pool";
    KEYS: "Keys (optional)", "键（可选）";
    KEYS_HINT: "One per line. Default: key-0 to key-99999", "每行一个。默认为 key-0 到 key-99999";
    LINK: "Link to the servers and settings", "服务器与设置的链接";
    LINK_HINT:
        "The link has neither the keys nor the rest of a configuration.",
        "链接不包含键，也不包含配置中的其余内容。";
    NO_LINK: "These servers are too long for a link.", "这些服务器太长，无法放入链接。";
    NOT_KEPT:
        "The browser can’t store all of this form, so a reload will lose some of it.",
        "浏览器无法完整保存此表单，刷新后会丢失部分内容。";
    RESULT: "Result", "结果";
    PLACING: "Placing keys…", "正在放置键…";
    REFUSED: "Fix the marked field to update the result.", "请修正标出的字段，以更新结果。";
    UNCHANGED:
        "Both lists are the same. Add or remove a server under “Servers after”.",
        "两个列表相同。请在“变更后的服务器”中添加或删除服务器。";
    PASTE_ALONE: "If you meant other servers, paste them alone.", "如果要比较的是其他服务器，请只粘贴它们。";
    CHOOSE_OR_PASTE:
        "If you meant other servers, choose their list in the menu, or paste them alone.",
        "如果要比较的是其他服务器，请在菜单中选择其列表，或只粘贴它们。";
    OF_KEYS_MOVE: "of the keys move", "的键迁移";
    THIS_CHANGE: "This change", "本次变更";
    LEAST: "Minimum for fair shares", "理想迁移比例";
    ARCS: "Thick arcs move to the server of their colour.", "粗线是要迁移的区间，颜色表示目标服务器。";
    SLICES:
        "Keys don’t move by arcs here. Each slice is a server’s share, with its new keys in bold.",
        "这里的键不按弧迁移。每一段是一台服务器的份额，加粗的是迁入的键。";
    SAVE: "Save moved keys as CSV", "将迁移的键保存为 CSV";
    SHARES: "Share of the keys, before → after", "键的份额：变更前 → 变更后";
    FLOWS: "Who gives to whom", "键从哪里迁到哪里";
    FROM: "from", "迁出";
    TO: "to", "迁入";
}
