/**
 * Translations of the details of events. The history stores them as English text without a code, so each key is a template of that text,
 * and the first match counts. A `{phrase}` is translated in turn, and a `{time}` becomes local. The table is JSON because a test reads it.
 */
export const PHRASES = {
  "en": {
    "{scope}, until {time}: {reason}": "{scope}, until {time}: {reason}",
    "{scope}, until {time}": "{scope}, until {time}"
  },
  "zh": {
    "{phrase}, until {time}: {reason}": "{phrase}，至 {time}：{reason}",
    "{phrase}, until {time}": "{phrase}，至 {time}",
    "this group": "该组",
    "all groups": "所有组",

    "{phrase}; {n} resent so far": "{phrase}；已重发 {n} 条",
    "{phrase}, which may have been acknowledged": "{phrase}，这些消息可能已确认",
    "{phrase}; all were recovered": "{phrase}；已全部恢复",
    "{phrase}; an operator dismissed the loss": "{phrase}；已由运维人员忽略",
    "{phrase}; no acknowledged message was lost": "{phrase}；没有丢失已确认的消息",
    "replica {id} truncated 1 message ({size})": "副本 {id} 截断了 1 条消息（{size}）",
    "replica {id} truncated {n} messages ({size})": "副本 {id} 截断了 {n} 条消息（{size}）",
    "the master of epoch {epoch} may lack messages that replica {id} had": "Epoch {epoch} 的 Master 可能缺少副本 {id} 上的消息",
    "the master of epoch {epoch} lacks at least {size} of messages that replica {id} had": "Epoch {epoch} 的 Master 比副本 {id} 少了至少 {size} 的消息",

    "{phrase}, topics {topics}": "{phrase}，Topic {topics}",
    "resend truncated messages of replica {id}: {loss}": "重发副本 {id} 截断的消息：{loss}",
    "dismiss truncated messages of replica {id}: {loss}": "忽略副本 {id} 截断的消息：{loss}",
    "dismiss loss {loss} of replica {id}": "忽略副本 {id} 的丢失记录 {loss}",
    "elect the best replica": "将最合适的副本选为 Master",
    "elect {id}": "将副本 {id} 选为 Master",
    "switch over to {id}": "计划内切换到副本 {id}",
    "drain replica {id}": "排空副本 {id}",
    "drain machine {host}": "排空机器 {host}",
    "undrain replica {id}": "取消排空副本 {id}",
    "undrain machine {host}": "取消排空机器 {host}",
    "remove the whole group": "删除整个组",
    "remove replicas {ids}": "删除副本 {ids}",
    "add the group": "添加该组",
    "retire the group": "下线该组",
    "cancel the retirement": "取消下线",
    "rebuild replica {id}": "重建副本 {id}",
    "rebuild a stopped replica": "重建已停止的副本",
    "pause elections": "暂停自动选主",
    "resume elections": "恢复自动选主",
    "add controller {id} at {address}": "添加 Controller {id}（{address}）",
    "promote controller {id}": "将 Controller {id} 提升为投票成员",
    "remove controller {id}": "移除 Controller {id}",
    "replace controller {id} by {other}": "用 {other} 替换 Controller {id}",
    "transfer leadership": "转移 Leader",
    "transfer leadership to {id}": "将 Leader 转移给 {id}",
    "set log level of all to {level}": "将全部日志的级别设为 {level}",
    "set log level of {logger} to {level}": "将 {logger} 的日志级别设为 {level}",
    "{n} replicas": "{n} 个副本"
  }
};
