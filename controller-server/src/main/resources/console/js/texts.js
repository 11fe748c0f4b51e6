/**
 * The texts of the console in each language. The caller supplies the values in braces; `{n:entry/entries}` is the singular or the plural,
 * depending on the value `n`. The table is JSON because a test reads it. Names of keys, commands and errors are not translated.
 */
export const TEXTS = {
  "page.skip": { "en": "Skip to the groups", "zh": "跳到 Broker 组列表" },
  "page.unknown": { "en": "Page not found: {address}", "zh": "该地址不存在：{address}" },
  "page.all-groups": { "en": "All groups", "zh": "全部 Broker 组" },
  "page.without-master": { "en": "{n} without a master", "zh": "{n} 个组无 Master" },
  "page.language": { "en": "Language", "zh": "语言" },
  "page.legend": { "en": "Legend", "zh": "图例" },
  "page.cancel": { "en": "Cancel", "zh": "取消" },
  "page.no-answer": { "en": "The controller is not responding.", "zh": "Controller 无响应。" },
  "page.critical": { "en": "critical problem", "zh": "严重问题" },
  "page.and-more": { "en": "{names} and {n} more", "zh": "{names} 等，另有 {n} 个" },

  "theme.title": { "en": "Theme", "zh": "主题" },
  "theme.system": { "en": "system", "zh": "跟随系统" },
  "theme.light": { "en": "light", "zh": "浅色" },
  "theme.dark": { "en": "dark", "zh": "深色" },

  "keys.search": { "en": "search", "zh": "搜索" },
  "keys.choose": { "en": "select", "zh": "选择" },
  "keys.open": { "en": "open", "zh": "打开" },
  "keys.close": { "en": "close", "zh": "关闭" },

  "link.live": { "en": "live", "zh": "实时" },
  "link.none": { "en": "disconnected", "zh": "连接中断" },
  "link.never": { "en": "This controller is not responding.", "zh": "该 Controller 无响应。" },
  "link.since": {
    "en": "No update since {time}. The state of the cluster is unknown; the page shows what was last recorded.",
    "zh": "自 {time} 起没有更新，集群状态未知。页面显示的是最后的记录。"
  },
  "link.no-leader": { "en": "no data from a leader", "zh": "没有 Leader 的数据" },

  "nodes.title": { "en": "Controllers", "zh": "Controller" },
  "nodes.leader": { "en": "leader", "zh": "Leader" },
  "nodes.follower": { "en": "follower", "zh": "Follower" },
  "nodes.learner": { "en": "learner", "zh": "Learner" },
  "nodes.this": { "en": "(this page)", "zh": "（本页面）" },
  "nodes.silent": { "en": "not responding", "zh": "无响应" },
  "nodes.snapshot": { "en": "receiving a snapshot", "zh": "正在接收快照" },
  "nodes.behind": { "en": "{n} {n:entry/entries} behind", "zh": "落后 {n} 条日志" },
  "nodes.not-ready": { "en": "not ready", "zh": "未就绪" },
  "nodes.answers": { "en": "responding", "zh": "有响应" },
  "nodes.ok": { "en": "up to date", "zh": "已同步" },
  "nodes.outside": {
    "en": "This controller, {self}, is not a member of the cluster, so its data may be out of date. Open the console of another controller.",
    "zh": "当前 Controller {self} 不是集群成员，显示的内容可能已过时。请打开其他 Controller 的控制台。"
  },

  "charts.title": { "en": "Last 30 minutes", "zh": "最近 30 分钟" },
  "charts.without-master": { "en": "Groups without a master", "zh": "无 Master 的组" },
  "charts.dead": { "en": "Replicas down", "zh": "失联的副本" },
  "charts.lag": { "en": "Maximum slave lag (s)", "zh": "Slave 最大延迟（秒）" },

  "groups.title": { "en": "Groups", "zh": "Broker 组" },
  "groups.hint": { "en": "Name, cluster or address ( / )", "zh": "名称、集群或地址（按 /）" },
  "groups.search": { "en": "Search groups", "zh": "搜索 Broker 组" },
  "groups.filters": { "en": "Filter groups by state", "zh": "按状态筛选" },
  "groups.state": { "en": "State", "zh": "状态" },
  "groups.group": { "en": "Group", "zh": "组" },
  "groups.master": { "en": "Master", "zh": "Master" },
  "groups.epoch": { "en": "Epoch", "zh": "Epoch" },
  "groups.replicas": { "en": "Replicas", "zh": "副本" },
  "groups.set-epoch": { "en": "Set epoch", "zh": "Set Epoch" },
  "groups.lag": { "en": "Lag", "zh": "延迟" },
  "groups.lag-of": { "en": "The largest replication lag among the slaves", "zh": "各 Slave 中最大的复制延迟" },
  "groups.all": { "en": "all", "zh": "全部" },
  "groups.without-master": { "en": "no master", "zh": "无 Master" },
  "groups.unwell": { "en": "with other problems", "zh": "有其他问题" },
  "groups.found": { "en": "{n} found", "zh": "找到 {n} 个" },
  "groups.none": { "en": "No broker has registered yet.", "zh": "还没有 Broker 注册。" },
  "groups.join": { "en": "To connect a broker, add these lines to its broker.conf:", "zh": "在 broker.conf 中加入以下配置，Broker 即可加入：" },
  "groups.none-such": { "en": "No group matches.", "zh": "没有符合条件的组。" },
  "groups.recorded": { "en": "unknown; last recorded: {master}", "zh": "未知；最后的记录：{master}" },
  "groups.match": { "en": "replica {id} · {address}", "zh": "副本 {id} · {address}" },

  "state.none": { "en": "no master", "zh": "无 Master" },
  "state.dead": { "en": "master down", "zh": "Master 失联" },
  "state.stuck": { "en": "deliveries fail", "zh": "投递失败" },
  "state.failing": { "en": "sends fail", "zh": "发送失败" },
  "state.rejects": { "en": "no writes", "zh": "无法写入" },
  "state.degraded": { "en": "degraded", "zh": "已降级" },
  "state.risk": { "en": "at risk", "zh": "有风险" },
  "state.behind": { "en": "lagging", "zh": "落后" },
  "state.fresh": { "en": "not elected", "zh": "尚未选主" },
  "state.unknown": { "en": "unknown", "zh": "未知" },
  "state.ok": { "en": "ok", "zh": "正常" },
  "state.lost": { "en": "messages lost", "zh": "消息丢失" },
  "state.paused": { "en": "failover paused", "zh": "选主已暂停" },
  "state.damaged": { "en": "log corrupt", "zh": "日志损坏" },
  "state.single": { "en": "one replica", "zh": "单副本" },

  "obstacle.first": { "en": "awaiting the first election", "zh": "等待首次选主" },
  "obstacle.waits": { "en": "election is pending", "zh": "正在等待选主" },
  "obstacle.paused": { "en": "elections are paused", "zh": "自动选主已暂停" },
  "obstacle.ineligible": { "en": "no replica is eligible", "zh": "没有可当选的副本" },

  "headline.lost": {
    "en": "{names} lost messages that may have been acknowledged; open since {time}",
    "zh": "{names} 丢失了可能已确认的消息，自 {time} 起尚未处理"
  },
  "headline.lost-counted": {
    "en": "{names} lost {n} {n:message/messages} that may have been acknowledged; open since {time}",
    "zh": "{names} 丢失了 {n} 条可能已确认的消息，自 {time} 起尚未处理"
  },
  "headline.paused": { "en": "Automatic elections of {names} are paused, at most until {time}", "zh": "{names} 的自动选主已暂停，最迟 {time} 恢复" },
  "headline.all-paused": { "en": "Automatic elections of all groups are paused {terms}", "zh": "所有组的自动选主已暂停{terms}" },
  "headline.unknown": { "en": "The state of the groups is unknown: {why}", "zh": "各组的状态未知：{why}" },
  "headline.waiting": { "en": "{n} {n:host/hosts} {n:waits/wait} for admission", "zh": "{n} 台主机在等待准入" },
  "headline.waiting-host": {
    "en": "{host} has asked to join {group} since {time}. If it is yours, admit it:",
    "zh": "{host} 自 {time} 起请求加入 {group}。如果它是您的主机，请准入："
  },
  "headline.no-leader": {
    "en": "The state of the groups is unknown, and no failover is possible: {why}. Check that a majority of the controllers is running.",
    "zh": "各组的状态未知，也无法进行故障转移：{why}。请确认多数 Controller 正在运行。"
  },

  "pause.of-group": { "en": "Automatic elections of this group are paused {terms}", "zh": "该组的自动选主已暂停{terms}" },
  "pause.terms": { "en": "until {time}, by {by}", "zh": "至 {time}，操作人 {by}" },
  "pause.with-reason": { "en": "until {time}, by {by}: {reason}", "zh": "至 {time}，操作人 {by}：{reason}" },

  "problems.since": { "en": "{what}, since {time}", "zh": "{what}，自 {time} 起" },
  "problems.first-since": { "en": "{what}, the earliest since {time}", "zh": "{what}，最早自 {time} 起" },
  "problems.since-time": { "en": "Since {time}.", "zh": "自 {time} 起。" },
  "problems.obstacle": { "en": "Reason: {why}", "zh": "原因：{why}" },
  "problems.runbook": { "en": "Runbook", "zh": "运维手册" },

  "replica.master": { "en": "master", "zh": "Master" },
  "replica.slave": { "en": "slave", "zh": "Slave" },
  "replica.in-set": { "en": "in the SyncStateSet", "zh": "在 SyncStateSet 中" },
  "replica.not-in-set": { "en": "not in the SyncStateSet", "zh": "不在 SyncStateSet 中" },
  "replica.not-in-sync": { "en": "out of sync", "zh": "未同步" },
  "replica.not-alive": { "en": "down", "zh": "失联" },
  "replica.drained": { "en": "drained", "zh": "已排空" },
  "replica.behind": { "en": "{lag} behind", "zh": "落后 {lag}" },
  "replica.lag-unknown": { "en": "lag unknown", "zh": "延迟未知" },
  "replica.unknown": { "en": "state unknown", "zh": "状态未知" },
  "replica.starting": { "en": "starting", "zh": "正在启动" },

  "detail.with-epoch": { "en": "{what}, epoch {epoch}", "zh": "{what}，Epoch {epoch}" },
  "detail.roles": { "en": "Roles", "zh": "角色" },
  "detail.sends": { "en": "Sends, last 10 s", "zh": "最近 10 秒的发送" },
  "detail.outcomes": {
    "en": "{acknowledged} acknowledged, {late} late, {rejected} rejected, {abandoned} abandoned, {invalid} invalid",
    "zh": "已确认 {acknowledged}，超时 {late}，被拒绝 {rejected}，客户端放弃 {abandoned}，无效 {invalid}"
  },
  "detail.send-failure": { "en": "Last failure", "zh": "最近一次失败" },
  "detail.pulls": { "en": "Pulls and pops, last 10 s", "zh": "最近 10 秒的拉取" },
  "detail.pull-outcomes": {
    "en": "{served} served, {rejected} rejected, {invalid} invalid",
    "zh": "成功 {served}，被拒绝 {rejected}，不合法 {invalid}"
  },
  "detail.pull-failure": { "en": "Last rejected pull", "zh": "最近一次被拒绝的拉取" },
  "detail.overdue-timed": { "en": "Timed messages overdue by", "zh": "定时消息逾期" },
  "detail.overdue-delayed": { "en": "Delayed messages overdue by", "zh": "延迟消息逾期" },
  "detail.overdue-popped": { "en": "Popped messages overdue by", "zh": "Pop 消息重投逾期" },
  "detail.overdue-transactional": { "en": "Transaction checks overdue by", "zh": "事务回查逾期" },
  "detail.dropped": { "en": "Dropped messages", "zh": "被丢弃的消息" },
  "detail.last-drop": { "en": "{n}, the last at {time}: {why}", "zh": "{n} 条，最近一次在 {time}：{why}" },
  "detail.held": { "en": "Expired files kept", "zh": "保留的过期文件" },
  "detail.held-for": { "en": "{bytes} for {cause}", "zh": "{bytes}（{cause}）" },
  "detail.held-until": { "en": "Kept until", "zh": "保留至" },
  "detail.clock-ahead": { "en": "Clock ahead by", "zh": "时钟偏快" },
  "detail.clock-behind": { "en": "Clock behind by", "zh": "时钟偏慢" },
  "detail.sync-wait": { "en": "Wait for a sync", "zh": "刷盘等待" },
  "detail.failed-check": { "en": "Cannot use", "zh": "无法使用" },
  "detail.zone": { "en": "Zone", "zh": "可用区" },
  "detail.lease": { "en": "Lease", "zh": "租约" },
  "detail.lease-left": { "en": "expires in {time}, unless a heartbeat renews it", "zh": "{time}后到期，每次心跳都会续期" },
  "detail.heartbeat": { "en": "Last heartbeat", "zh": "最近心跳" },
  "detail.ago": { "en": "{time} ago", "zh": "{time}前" },
  "detail.ago-through": { "en": "{time} ago, via {nodes}", "zh": "{time}前，经由 {nodes}" },
  "detail.timeout": { "en": "Heartbeat timeout", "zh": "心跳超时" },
  "detail.log-begin": { "en": "Commit log start", "zh": "CommitLog 起点" },
  "detail.lacks-backlog": { "en": "Lacks unconsumed messages", "zh": "缺少未消费的消息" },
  "detail.log-end": { "en": "Commit log end", "zh": "CommitLog 末尾" },
  "detail.behind": { "en": "Lag", "zh": "延迟" },
  "detail.messages": { "en": "{n} {n:message/messages}", "zh": "{n} 条消息" },
  "detail.caught-up": { "en": "last caught up {time} ago", "zh": "{time}前已追平" },
  "detail.not-connected": { "en": "not connected", "zh": "未连接" },
  "detail.ahead": { "en": "none: the replica has {bytes} that the master lacks", "zh": "无：该副本比 Master 多出 {bytes}" },
  "detail.agent": { "en": "Agent", "zh": "Agent" },
  "detail.yes": { "en": "yes", "zh": "有" },
  "detail.no": { "en": "no", "zh": "无" },
  "detail.not-electable": { "en": "Cannot become master", "zh": "不能成为 Master" },
  "detail.why-not-in-sync": { "en": "Out of sync because", "zh": "未同步的原因" },
  "detail.why-down": { "en": "Down because", "zh": "失联原因" },
  "detail.unfit": { "en": "Unfit because", "zh": "不适合接管的原因" },

  "losses.title": { "en": "Lost messages", "zh": "丢失的消息" },
  "losses.closed": { "en": "Truncations that need no action", "zh": "无需处理的截断" },
  "losses.open": { "en": "May have been acknowledged.", "zh": "可能已确认。" },
  "losses.recovered": { "en": "Recovered.", "zh": "已恢复。" },
  "losses.dismissed": { "en": "Dismissed by an operator.", "zh": "已由运维人员忽略。" },
  "losses.harmless": { "en": "Harmless: no acknowledged message was lost.", "zh": "无害：没有丢失已确认的消息。" },
  "losses.counted": {
    "en": "{time}: replica {id} truncated and saved {n} {n:message/messages} ({bytes}).",
    "zh": "{time}：副本 {id} 截断并保存了 {n} 条消息（{bytes}）。"
  },
  "losses.estimated": {
    "en": "{time}: the new master lacked at least {bytes} that replica {id} had. This is an estimate.",
    "zh": "{time}：据估算，新 Master 比副本 {id} 少了至少 {bytes}。"
  },
  "losses.unknown": {
    "en": "{time}: the new master may have lacked messages that replica {id} had. The amount is unknown.",
    "zh": "{time}：新 Master 可能缺少副本 {id} 上的消息，数量未知。"
  },
  "losses.topics": { "en": "Topics", "zh": "Topic" },
  "losses.stored": { "en": "Written", "zh": "写入时间" },
  "losses.resent": { "en": "Resent", "zh": "已重发" },
  "losses.resend-error": { "en": "Resend failed", "zh": "重发失败" },
  "losses.unreadable": { "en": "Unreadable", "zh": "无法读取" },
  "losses.directory": { "en": "Saved in", "zh": "保存位置" },

  "survives.title": { "en": "If this failure happened now", "zh": "如果现在发生故障" },
  "survives.yes": { "en": "yes", "zh": "能" },
  "survives.no": { "en": "no", "zh": "不能" },
  "survives.unknown": { "en": "unknown", "zh": "未知" },
  "survives.needs": { "en": "set {setting}", "zh": "需设置 {setting}" },
  "survives.needs-restart": { "en": "set {setting} in broker.conf, then mqctl roll", "zh": "需在 broker.conf 中设置 {setting}，再执行 mqctl roll" },
  "survives.settings": { "en": "Durability settings", "zh": "持久性配置" },
  "survives.messages": { "en": "Keeps messages", "zh": "保全消息" },
  "survives.writes": { "en": "Keeps accepting writes", "zh": "继续写入" },

  "history.title": { "en": "Role history", "zh": "角色变化" },
  "history.down": { "en": "down now", "zh": "当前失联" },
  "history.now": { "en": "now", "zh": "现在" },

  "sends.title": { "en": "Sends since {time}", "zh": "{time} 以来的发送" },
  "sends.most": { "en": "up to {rate} a second", "zh": "每秒最多 {rate} 条" },
  "sends.legend": { "en": "red: failed; dashed: a new master", "zh": "红色：失败；虚线：Master 变更" },

  "lags.title": { "en": "Lag, last 30 minutes", "zh": "延迟（最近 30 分钟）" },
  "lags.none": { "en": "none", "zh": "无" },
  "lags.most": { "en": "up to {lag}", "zh": "最多 {lag}" },

  "machines.title": { "en": "Machines", "zh": "机器" },
  "machines.machine": { "en": "Machine", "zh": "机器" },
  "machines.masters": { "en": "Masters", "zh": "Master" },
  "machines.replicas": { "en": "Replicas", "zh": "副本" },
  "machines.dead": { "en": "Down", "zh": "失联" },
  "machines.drained": { "en": "Drained", "zh": "已排空" },
  "machines.may-stop": { "en": "May stop", "zh": "可以停机" },
  "machines.action": { "en": "Action", "zh": "操作" },
  "machines.zone": { "en": "Zone {name}", "zh": "可用区 {name}" },

  "places.if": { "en": "If {name} fails", "zh": "如果 {name} 宕机" },
  "places.may-stop": { "en": "{name} may stop once it is drained", "zh": "{name} 排空后可以停机" },
  "places.may-not-stop": { "en": "{name} may not stop now", "zh": "{name} 现在不能停机" },
  "places.choose": {
    "en": "Each row says whether the affected groups would keep their messages, and keep accepting writes, if that machine or zone failed now. Select one for the reasons.",
    "zh": "每一行表示：如果该机器或可用区现在宕机，受影响的组能否保全消息、能否继续写入。选择一行可查看原因。"
  },
  "places.nobody": { "en": "No broker runs on {name}.", "zh": "{name} 上没有 Broker。" },
  "places.more": { "en": "and {n} more", "zh": "另有 {n} 个" },
  "places.quorum": {
    "en": "The controllers would have no majority, so no failover would be possible.",
    "zh": "Controller 将没有多数派，无法进行故障转移。"
  },
  "places.keep-messages": { "en": "All affected groups would keep their acknowledged messages.", "zh": "所有受影响的组都能保全已确认的消息。" },
  "places.lose-messages": { "en": "{n} {n:group/groups} could lose acknowledged messages.", "zh": "{n} 个组可能丢失已确认的消息。" },
  "places.messages-unknown": {
    "en": "It is unknown whether {n} {n:group/groups} would keep {n:its/their} messages.",
    "zh": "无法确定 {n} 个组能否保全消息。"
  },
  "places.keep-writes": { "en": "All affected groups would keep accepting writes.", "zh": "所有受影响的组都能继续写入。" },
  "places.lose-writes": { "en": "{n} {n:group/groups} would accept no writes.", "zh": "{n} 个组将无法写入。" },
  "places.writes-unknown": { "en": "It is unknown whether {n} {n:group/groups} would accept writes.", "zh": "无法确定 {n} 个组能否写入。" },
  "places.stays": { "en": "The master of {group} stays here: {why}", "zh": "{group} 的 Master 仍留在该机器上：{why}" },

  "copy.copy": { "en": "Copy", "zh": "复制" },
  "copy.copied": { "en": "Copied", "zh": "已复制" },

  "events.title": { "en": "Events", "zh": "事件" },
  "events.of-group": { "en": "Events of this group", "zh": "该组的事件" },
  "events.leader": { "en": "{leader} became the leader, term {term}", "zh": "{leader} 成为 Controller Leader，任期 {term}" },
  "events.no-master": { "en": "the group has no master", "zh": "该组没有 Master" },
  "events.master": { "en": "{who} is master", "zh": "{who} 成为 Master" },
  "events.failed": { "en": "{who} failed; {result}", "zh": "{who} 发生故障；{result}" },
  "events.restarted": { "en": "{who} restarted; {result}", "zh": "{who} 已重启；{result}" },
  "events.lost-role": { "en": "{who} lost its role; {result}", "zh": "{who} 失去了角色；{result}" },
  "events.removed": { "en": "{who} was removed; {result}", "zh": "{who} 被移除；{result}" },
  "events.resigned": { "en": "{who} resigned; {result}", "zh": "{who} 主动卸任；{result}" },
  "events.unfit": { "en": "{who} became unfit; {result}", "zh": "{who} 状态异常；{result}" },
  "events.replaced": { "en": "{who} was replaced; {result}", "zh": "{who} 被替换；{result}" },
  "events.left": { "en": "{who} left the SyncStateSet", "zh": "{who} 退出了 SyncStateSet" },
  "events.joined": { "en": "{who} joined the SyncStateSet", "zh": "{who} 加入了 SyncStateSet" },
  "events.same-set": { "en": "the SyncStateSet is unchanged", "zh": "SyncStateSet 没有变化" },
  "events.replicas-removed": { "en": "replicas removed", "zh": "删除了副本" },
  "events.group-removed": { "en": "group removed", "zh": "删除了组" },
  "events.replica": { "en": "replica {id}", "zh": "副本 {id}" },
  "events.drained": { "en": "{who} drained", "zh": "{who} 已排空" },
  "events.undrained": { "en": "{who} undrained", "zh": "{who} 已取消排空" },
  "events.members": { "en": "controllers: {what}", "zh": "Controller 成员：{what}" },
  "events.controller": { "en": "controller {controller}", "zh": "Controller {controller}" },
  "events.asked": { "en": "{controller} served a request: {what}", "zh": "{controller} 已处理请求：{what}" },
  "events.unclean": { "en": "Unclean election", "zh": "Unclean 选举" },
  "events.detection": { "en": "detection {time}", "zh": "发现故障 {time}" },
  "events.election": { "en": "election {time}", "zh": "选主 {time}" },
  "events.failed-sends": { "en": "sends that brokers saw fail: {sends}", "zh": "Broker 观察到 {sends} 次发送失败" },
  "events.write-pause": { "en": "writes paused {time}", "zh": "写入暂停 {time}" },
  "events.lost": { "en": "messages lost: {what}", "zh": "消息丢失：{what}" },
  "events.loss-resolved": { "en": "loss closed: {what}", "zh": "丢失已处理：{what}" },
  "events.harmless": { "en": "harmless: {what}", "zh": "无害的截断：{what}" },
  "events.phase": { "en": "the group is {phase}", "zh": "该组{phase}" },
  "events.paused": { "en": "elections paused for {terms}", "zh": "自动选主已暂停：{terms}" },
  "events.resumed": { "en": "automatic elections resumed for {scope}", "zh": "{scope}的自动选主已恢复" },
  "events.before-start": { "en": "time unknown", "zh": "时间未知" },
  "events.down": { "en": "{who} went down", "zh": "{who} 失联" },
  "events.up": { "en": "{who} returned", "zh": "{who} 已恢复" },
  "events.became-unfit": { "en": "{who} became unfit", "zh": "{who} 状态异常" },
  "events.became-fit": { "en": "{who} became fit again", "zh": "{who} 恢复正常" },
  "events.replicas": { "en": "{n} more {n:replica/replicas}", "zh": "另外 {n} 个副本" },
  "events.replicas-on": { "en": "{n} {n:replica/replicas} on {machine}", "zh": "{machine} 上的 {n} 个副本" },
  "events.of-cluster": { "en": "{key} of cluster {cluster}", "zh": "{key}（集群 {cluster}）" },
  "events.setting-set": { "en": "the broker setting {setting} was set to {value}", "zh": "集中配置 {setting} 已设为 {value}" },
  "events.setting-changed": {
    "en": "the broker setting {setting} changed from {valueBefore} to {value}",
    "zh": "集中配置 {setting} 从 {valueBefore} 改为 {value}"
  },
  "events.setting-unset": {
    "en": "the broker setting {setting} was unset; it was {valueBefore}",
    "zh": "集中配置 {setting} 已删除，原为 {valueBefore}"
  },
  "events.config": {
    "en": "{controller} changed {key} from {valueBefore} to {value}",
    "zh": "{controller} 把 {key} 从 {valueBefore} 改为 {value}"
  },
  "events.deleted": { "en": "{who} deleted unconsumed messages: {what}", "zh": "{who} 删除了未消费的消息：{what}" },
  "events.until": { "en": "{scope}, until {time}", "zh": "{scope}，至 {time}" },
  "events.until-because": { "en": "{scope}, until {time}: {reason}", "zh": "{scope}，至 {time}：{reason}" },
  "events.this-group": { "en": "this group", "zh": "该组" },
  "events.by": { "en": "{why}; by {author}", "zh": "{why}；操作人 {author}" },
  "events.user-at": { "en": "{user} from {host}", "zh": "{user}（{host}）" },
  "events.first": { "en": "first election", "zh": "首次选主" },

  "phase.adding": { "en": "being added", "zh": "正在加入" },
  "phase.serving": { "en": "serving", "zh": "正在服务" },
  "phase.retiring": { "en": "being retired", "zh": "正在下线" },
  "phase.retired": { "en": "retired", "zh": "已下线" },

  "time.ms": { "en": "{n} ms", "zh": "{n} 毫秒" },
  "time.s": { "en": "{n} s", "zh": "{n} 秒" },
  "time.min": { "en": "{n} min", "zh": "{n} 分钟" },
  "time.h": { "en": "{n} h", "zh": "{n} 小时" },

  "session.sign-in": { "en": "Sign in", "zh": "登录" },
  "session.sign-out": { "en": "Sign out", "zh": "退出登录" },
  "session.name": { "en": "User name", "zh": "用户名" },
  "session.password": { "en": "Password", "zh": "密码" },
  "session.required": { "en": "Sign in to see this cluster.", "zh": "登录后才能查看该集群。" },
  "session.certificate": {
    "en": "This cluster has no users who can sign in. Open the console with a client certificate that has the reader role.",
    "zh": "该集群没有可登录的用户。请使用具有 reader 角色的客户端证书打开控制台。"
  },
  "session.ended": { "en": "Your session has ended.", "zh": "会话已结束。" },
  "session.ended-in-action": {
    "en": "Your session has ended, so the action was not performed. Sign in, and repeat it.",
    "zh": "会话已结束，该操作未执行。请登录后重试。"
  },
  "session.sign-out-failed": {
    "en": "The sign-out is not complete, because the controller has not confirmed it. Your session may still be valid. This page keeps trying, and shows no data.",
    "zh": "退出登录尚未完成：Controller 没有确认，您的会话可能仍然有效。本页面会继续重试，并且不再显示数据。"
  },
  "session.sign-in-failed": { "en": "The controller did not respond. Try again.", "zh": "Controller 无响应，请重试。" },
  "session.untrusted-title": { "en": "This host is not trusted", "zh": "该主机不受信任" },
  "session.untrusted": {
    "en": "The controller sees your browser at {address}, which is not a trusted host. To trust it, add that address to trustedHosts on a controller's machine:",
    "zh": "Controller 看到的浏览器地址是 {address}，它不是受信任的主机。如需信任该地址，请在 Controller 所在机器上把它加入 trustedHosts："
  },
  "session.untrusted-list": {
    "en": "Replace LIST with the present entries, which mqctl config show trustedHosts prints.",
    "zh": "请把 LIST 换成现有的条目，mqctl config show trustedHosts 会输出它们。"
  },
  "session.untrusted-then": { "en": "Then reload this page.", "zh": "然后刷新本页面。" },
  "session.why": { "en": "Sign in to perform actions in the console.", "zh": "登录后可在本页面执行操作。" },
  "session.role": { "en": "({role})", "zh": "（{role}）" },
  "session.read-only": { "en": "({role}: actions need the operator role)", "zh": "（{role}：执行操作需要 operator 角色）" },
  "session.signing-out": { "en": "Signing out…", "zh": "正在退出登录…" },
  "session.nameless": { "en": "signed in", "zh": "已登录" },

  "actions.done": { "en": "Done: {what}.", "zh": "已完成：{what}。" },
  "actions.uncertain": {
    "en": "The controller did not respond, so the outcome is unknown. Check the group list and the events.",
    "zh": "Controller 无响应，操作结果未知。请查看组列表和事件。"
  },
  "actions.broker": { "en": "replica {id} of {group} ({address})", "zh": "{group} 的副本 {id}（{address}）" },
  "actions.elect-master": { "en": "Elect a master", "zh": "选举 Master" },
  "actions.elect-master-of": { "en": "Elect a master for {group}?", "zh": "为 {group} 选举 Master？" },
  "actions.elect-at-once": {
    "en": "The controllers elect a master automatically as soon as a replica is eligible. This action tries immediately and selects the best eligible replica.",
    "zh": "只要有副本可选，Controller 会自动选主；现在立即尝试，并从可选的副本中取最合适的。"
  },
  "actions.elect": { "en": "Elect", "zh": "选为 Master" },
  "actions.elect-who": { "en": "Elect {who}?", "zh": "将 {who} 选为 Master？" },
  "actions.elect-first": { "en": "This replica will be the first master of the group.", "zh": "它将是该组的首个 Master。" },
  "actions.elect-safe": {
    "en": "This replica is in the SyncStateSet, so it has every message that the whole set acknowledged.",
    "zh": "该副本在 SyncStateSet 中，拥有整个集合确认过的全部消息。"
  },
  "actions.elect-unclean": { "en": "Elect (unclean)", "zh": "选为 Master（unclean）" },
  "actions.elect-loses": {
    "en": "The new master may lack acknowledged messages, which are then lost. If you can restart a member of the SyncStateSet, do that instead.",
    "zh": "新 Master 可能缺少已确认的消息，这些消息会丢失。如果能重启 SyncStateSet 中的任一副本，请优先重启它。"
  },
  "actions.wait-lease": {
    "en": "The old master may accept writes until its lease expires. The election may wait for that, at most {time}.",
    "zh": "旧 Master 在租约内可能仍在接受写入：选主可能要等到租约结束，最多 {time}。"
  },
  "actions.wait-none": {
    "en": "If the old master has no agent and is still running, partitioned from the controllers, the messages that it accepts will be lost.",
    "zh": "如果旧 Master 没有 Agent，且与 Controller 网络隔离后仍在运行，它在此期间接受的消息会丢失。"
  },
  "actions.switch-over": { "en": "Switch over", "zh": "计划内切换" },
  "actions.switch-over-who": { "en": "Make {who} the master?", "zh": "将 {who} 切换为 Master？" },
  "actions.switch-over-what": {
    "en": "Writes pause until this replica has caught up, and then resume on it. No message is lost. If it does not catch up in time, the current master continues.",
    "zh": "写入会暂停到它追平为止，然后由它继续。不会丢消息：如果未能及时追平，则保持现状。"
  },
  "actions.drain": { "en": "Drain", "zh": "排空" },
  "actions.drain-who": { "en": "Drain {who}?", "zh": "排空 {who}？" },
  "actions.drain-controller": {
    "en": "The controller {ids} is drained too: it keeps voting, but transfers its leadership.",
    "zh": "Controller {ids} 也会被排空：它继续投票，但会把 Leader 转移出去。"
  },
  "actions.allow-downtime": { "en": "Allow downtime, and drain anyway", "zh": "允许服务中断，仍然排空" },
  "actions.drain-until": {
    "en": "A drained replica becomes master only if no other replica is eligible.",
    "zh": "在取消排空之前，只有其他副本都不能担任时它才会成为 Master。"
  },
  "actions.undrain": { "en": "Undrain", "zh": "取消排空" },
  "actions.undrain-who": { "en": "Undrain {who}?", "zh": "取消排空 {who}？" },
  "actions.undrain-what": {
    "en": "{n} drained {n:replica/replicas} can become master again. Undraining does not start a switchover.",
    "zh": "{n} 个已排空的副本可以重新成为 Master。此操作不会把 Master 切回来。"
  },
  "actions.not-current": { "en": "the page has no current data", "zh": "页面没有最新数据" },
  "actions.undrain-servers": { "en": "Its controller and name server no longer count as stopped.", "zh": "其上的 Controller 和 NameServer 不再被视为已停止。" },
  "actions.drain-moving": {
    "en": "{n} {n:master/masters} will be switched over, one at a time: writes pause briefly, and no message is lost. The drain continues if you close this page.",
    "zh": "{n} 个 Master 会逐个进行计划内切换：写入短暂停顿，不丢消息。关闭本页面后仍会继续。"
  },
  "actions.drain-staying": { "en": "{n} {n:master/masters} will stay on this machine:", "zh": "{n} 个 Master 会留在该机器上：" },
  "actions.all-groups": { "en": "all groups", "zh": "所有组" },
  "actions.pause": { "en": "Pause elections", "zh": "暂停选主" },
  "actions.pause-of": { "en": "Pause the automatic elections of {scope}?", "zh": "暂停自动选主（{scope}）？" },
  "actions.pause-what": {
    "en": "A master that fails is not replaced until the pause ends, so its group accepts no writes. You can still elect or switch over by hand.",
    "zh": "暂停期间，发生故障的 Master 不会被替换，该组将无法写入。仍然可以手动选主或进行计划内切换。"
  },
  "actions.pause-length": { "en": "Duration", "zh": "时长" },
  "actions.pause-reason": { "en": "Reason (optional)", "zh": "原因（可选）" },
  "actions.resume": { "en": "Resume elections", "zh": "恢复选主" },
  "actions.resume-of": { "en": "Resume the automatic elections of {scope}?", "zh": "恢复自动选主（{scope}）？" },
  "actions.resume-what": { "en": "A master that has failed meanwhile is replaced immediately.", "zh": "在此期间发生故障的 Master 会立即被替换。" },

  "risks.title": { "en": "Risks", "zh": "风险" },
  "risks.count": { "en": "{n} {n:kind/kinds} of risk", "zh": "{n} 类风险" },
  "risks.groups": { "en": "{n} {n:group/groups} {n:has/have} such a risk", "zh": "{n} 个组有此类风险" },

  "failure.crash": { "en": "A crash", "zh": "进程崩溃" },
  "failure.power-cut": { "en": "A power cut", "zh": "断电" },
  "failure.lost-disk": { "en": "A lost disk", "zh": "磁盘损毁" },
  "failure.lost-machine": { "en": "A lost machine", "zh": "机器损毁" },
  "failure.lost-zone": { "en": "A lost zone", "zh": "可用区故障" }
};
