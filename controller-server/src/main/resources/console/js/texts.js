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
  "page.close": { "en": "Close", "zh": "关闭" },
  "page.cancel": { "en": "Cancel", "zh": "取消" },
  "page.no-answer": { "en": "The controller is not responding.", "zh": "Controller 无响应。" },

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
    "en": "No connection since {time}. The page shows the last known state, which may be out of date.",
    "zh": "自 {time} 起连接中断。页面停留在当时的状态，各组现在的情况可能已经不同。"
  },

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
  "nodes.unknown-why": { "en": "Only the leader knows this controller's state.", "zh": "只有 Leader 知道该 Controller 的状态。" },
  "nodes.no-leader": {
    "en": "The controllers have no leader, so no failover is possible. Check that a majority of the controllers is running.",
    "zh": "Controller 集群没有 Leader，无法进行故障转移。请确认多数 Controller 正在运行。"
  },
  "nodes.outside": {
    "en": "This controller, {self}, is not a member of the cluster, so its data may be out of date. Open the console of another controller.",
    "zh": "当前 Controller {self} 不是集群成员，显示的内容可能已过时。请打开其他 Controller 的控制台。"
  },
  "nodes.follows": {
    "en": "{leader} is the leader. This controller, {self}, shows the leader's data.",
    "zh": "Leader 是 {leader}。当前 Controller {self} 显示的是 Leader 的数据。"
  },
  "nodes.not-told": {
    "en": "{leader} is the leader. This controller, {self}, cannot get replica liveness and replication lag from it.",
    "zh": "Leader 是 {leader}。当前 Controller {self} 无法从 Leader 获取副本的存活状态和复制延迟。"
  },
  "nodes.open-leader": { "en": "Open the leader's console", "zh": "打开 Leader 的控制台" },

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
  "groups.join": {
    "en": "To connect a broker, add these lines to its broker.conf:",
    "zh": "在 broker.conf 中加入以下配置，Broker 即可加入："
  },
  "groups.none-such": { "en": "No group matches.", "zh": "没有符合条件的组。" },

  "state.none": { "en": "no master", "zh": "无 Master" },
  "state.dead": { "en": "master down", "zh": "Master 失联" },
  "state.stuck": { "en": "deliveries fail", "zh": "投递失败" },
  "state.failing": { "en": "sends fail", "zh": "发送失败" },
  "state.rejects": { "en": "no writes", "zh": "无法写入" },
  "state.degraded": { "en": "degraded", "zh": "已降级" },
  "state.risk": { "en": "at risk", "zh": "有风险" },
  "state.behind": { "en": "lagging", "zh": "落后" },
  "state.fresh": { "en": "not elected", "zh": "尚未选主" },
  "state.unknown": { "en": "–", "zh": "–" },
  "state.ok": { "en": "ok", "zh": "正常" },

  "state.lost": { "en": "messages lost", "zh": "消息丢失" },
  "state.paused": { "en": "failover paused", "zh": "选主已暂停" },
  "state.damaged": { "en": "log corrupt", "zh": "日志损坏" },
  "state.single": { "en": "one replica", "zh": "单副本" },

  "obstacle.first": { "en": "awaiting the first election", "zh": "等待首次选主" },
  "obstacle.waits": { "en": "election is pending", "zh": "正在等待选主" },
  "obstacle.paused": { "en": "elections are paused", "zh": "自动选主已暂停" },
  "obstacle.down": { "en": "in-sync replicas are down", "zh": "同步副本全部失联" },
  "obstacle.ineligible": { "en": "no replica is eligible", "zh": "没有可当选的副本" },

  "headline.lost": {
    "en": "{names} lost messages that may have been acknowledged; open since {time}",
    "zh": "{names} 丢失了可能已确认的消息，自 {time} 起尚未处理"
  },
  "headline.lost-counted": {
    "en": "{names} lost {n} {n:message/messages} that may have been acknowledged; open since {time}",
    "zh": "{names} 丢失了 {n} 条可能已确认的消息，自 {time} 起尚未处理"
  },
  "headline.paused": {
    "en": "Automatic elections of {names} are paused, at most until {time}",
    "zh": "{names} 的自动选主已暂停，最迟 {time} 恢复"
  },
  "headline.all-paused": { "en": "Automatic elections of all groups are paused {terms}", "zh": "所有组的自动选主已暂停{terms}" },
  "pause.of-group": { "en": "Automatic elections of this group are paused {terms}", "zh": "该组的自动选主已暂停{terms}" },
  "pause.terms": { "en": "until {time}, by {by}", "zh": "至 {time}，操作人 {by}" },
  "pause.with-reason": { "en": "until {time}, by {by}: {reason}", "zh": "至 {time}，操作人 {by}：{reason}" },

  "problems.since": { "en": "{what}, since {time}", "zh": "{what}，自 {time} 起" },
  "problems.first-since": { "en": "{what}, the earliest since {time}", "zh": "{what}，最早自 {time} 起" },
  "problems.since-time": { "en": "Since {time}.", "zh": "自 {time} 起。" },
  "problems.alive": { "en": "replica {id} is alive", "zh": "副本 {id} 存活" },
  "problems.dead": { "en": "replica {id} is down", "zh": "副本 {id} 失联" },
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

  "detail.absent": { "en": "This cluster has no such group.", "zh": "该集群中没有这个组。" },
  "detail.removed": { "en": "This group was removed.", "zh": "该组已被删除。" },
  "detail.with-epoch": { "en": "{what}, epoch {epoch}", "zh": "{what}，Epoch {epoch}" },
  "detail.roles": { "en": "Roles", "zh": "角色" },
  "detail.sends": { "en": "Sends, last 10 s", "zh": "最近 10 秒的发送" },
  "detail.outcomes": {
    "en": "{acknowledged} acknowledged, {late} late, {rejected} rejected, {abandoned} abandoned, {invalid} invalid",
    "zh": "已确认 {acknowledged}，超时 {late}，被拒绝 {rejected}，客户端放弃 {abandoned}，无效 {invalid}" },
  "detail.send-failure": { "en": "Last failure", "zh": "最近一次失败" },
  "detail.pulls": { "en": "Pulls and pops, last 10 s", "zh": "最近 10 秒的拉取" },
  "detail.pull-outcomes": { "en": "{served} served, {rejected} rejected, {invalid} invalid", "zh": "成功 {served}，被拒绝 {rejected}，不合法 {invalid}" },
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
  "detail.flapping": {
    "en": "This group is flapping: it has lost its master {n} times in {window}.",
    "zh": "该组频繁发生故障转移：{window}内 {n} 次失去 Master。"
  },
  "detail.braked": {
    "en": "This group is flapping: it has lost its master {n} times in {window}. A master that is only late now gets {time} more. One that is proven dead is replaced at once.",
    "zh": "该组频繁发生故障转移：{window}内 {n} 次失去 Master。对仅是心跳延迟的 Master 会多等待 {time}；确认宕机的 Master 仍会立即被替换。"
  },
  "detail.misspelt": { "en": "Check the broker.conf of replica {id}: {warning}", "zh": "请检查副本 {id} 的 broker.conf：{warning}" },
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

  "survives.title": { "en": "Would acknowledged messages survive?", "zh": "已确认的消息能否保全？" },
  "survives.yes": { "en": "yes", "zh": "能" },
  "survives.no": { "en": "no", "zh": "不能" },
  "survives.unknown": { "en": "unknown", "zh": "未知" },
  "survives.needs": { "en": "set {setting}", "zh": "需设置 {setting}" },
  "survives.needs-restart": { "en": "set {setting} in broker.conf, then mqctl roll", "zh": "需在 broker.conf 中设置 {setting}，再执行 mqctl roll" },
  "survives.settings": { "en": "Durability settings", "zh": "持久性配置" },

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
  "machines.action": { "en": "Action", "zh": "操作" },

  "places.if": { "en": "If {name} fails", "zh": "如果 {name} 宕机" },
  "places.choose": {
    "en": "Select a machine or a zone to see the effect of its failure. Red means that its failure would leave a group without a master.",
    "zh": "选择一台机器或一个可用区，查看它宕机的后果。红色表示：它宕机后有的组将没有 Master。"
  },
  "places.unsure": {
    "en": "This controller cannot get replica liveness from the leader, so it assumes that all replicas are alive.",
    "zh": "当前 Controller 无法从 Leader 获取副本的存活状态，以下假定全部存活。"
  },
  "places.paused": {
    "en": "This assumes automatic elections. A group whose elections are paused would not fail over.",
    "zh": "以下假定自动选主正常进行。已暂停自动选主的组不会进行故障转移。"
  },
  "places.nobody": { "en": "No broker runs on {name}.", "zh": "{name} 上没有 Broker。" },
  "places.holds": { "en": "{masters} {masters:master/masters} · {replicas} {replicas:replica/replicas}", "zh": "{masters} 个 Master · {replicas} 个副本" },
  "places.dependents": { "en": "Its failure would leave {n} {n:group/groups} without writes.", "zh": "它宕机后，{n} 个组将无法写入。" },
  "places.none-depends": { "en": "All groups would survive its failure.", "zh": "它宕机后所有组都能继续服务。" },
  "places.all-go-on": { "en": "All groups would remain available.", "zh": "所有组都能继续服务。" },
  "places.stopped": { "en": "{n} {n:group/groups} would stop accepting writes, because too few eligible replicas would remain:", "zh": "{n} 个组剩余的可用副本不足，将无法写入：" },
  "places.moved": { "en": "{n} {n:group/groups} would fail over to another replica.", "zh": "{n} 个组将故障转移到其他副本。" },
  "places.alone": { "en": "{n} {n:group/groups} would continue, but could not lose another replica:", "zh": "{n} 个组能继续服务，但不能再失去任何副本：" },
  "places.more": { "en": "and {n} more", "zh": "另有 {n} 个" },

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
  "events.drained": { "en": "{what} drained", "zh": "{what} 已排空" },
  "events.undrained": { "en": "{what} undrained", "zh": "{what} 已取消排空" },
  "events.members": { "en": "controllers: {what}", "zh": "Controller 成员：{what}" },
  "events.controller": { "en": "controller {id}", "zh": "Controller {id}" },
  "events.asked": { "en": "{controller} served a request: {what}", "zh": "{controller} 已处理请求：{what}" },
  "events.unclean": { "en": "UNCLEAN: messages may be lost.", "zh": "UNCLEAN：可能丢失消息。" },
  "events.at": { "en": "{cause} from {address}", "zh": "{cause}，来自 {address}" },
  "events.detection": { "en": "detection {time}", "zh": "发现故障 {time}" },
  "events.election": { "en": "election {time}", "zh": "选主 {time}" },
  "events.failed-sends": { "en": "sends that brokers saw fail: {sends}", "zh": "Broker 观察到 {sends} 次发送失败" },
  "events.write-pause": { "en": "writes paused {time}", "zh": "写入暂停 {time}" },
  "events.lost": { "en": "messages lost: {what}", "zh": "消息丢失：{what}" },
  "events.loss-resolved": { "en": "loss closed: {what}", "zh": "丢失已处理：{what}" },
  "events.harmless": { "en": "harmless: {what}", "zh": "无害的截断：{what}" },
  "events.phase": { "en": "the group is {phase}", "zh": "该组{phase}" },
  "phase.adding": { "en": "being added", "zh": "正在加入" },
  "phase.serving": { "en": "serving", "zh": "正在服务" },
  "phase.retiring": { "en": "being retired", "zh": "正在下线" },
  "phase.retired": { "en": "retired", "zh": "已下线" },
  "events.paused": { "en": "elections paused: {what}", "zh": "自动选主已暂停：{what}" },
  "events.resumed": { "en": "automatic elections resumed", "zh": "自动选主已恢复" },
  "events.all-resumed": { "en": "automatic elections of all groups resumed", "zh": "所有组的自动选主已恢复" },
  "events.before-start": { "en": "before startup", "zh": "启动之前" },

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
    "en": "The sign-out failed, because the controller did not confirm it. You may still be signed in. Try again.",
    "zh": "退出登录失败：Controller 未确认。您可能仍处于登录状态，请重试。"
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

  "actions.done": { "en": "Done: {what}.", "zh": "已完成：{what}。" },
  "actions.uncertain": {
    "en": "The controller did not respond, so the outcome is unknown. Check the group list and the events.",
    "zh": "Controller 无响应，操作结果未知。请查看组列表和事件。"
  },
  "actions.and-more": { "en": "{names} and {n} more", "zh": "{names} 等，另有 {n} 个" },
  "actions.broker": { "en": "broker {id} of {group}", "zh": "{group} 的 Broker {id}" },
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
  "actions.elect-lossy": { "en": "Elect and accept message loss", "zh": "选为 Master，接受丢消息" },
  "actions.elect-loses": {
    "en": "This replica is NOT in the SyncStateSet {set}. Acknowledged messages that it lacks will be lost permanently.",
    "zh": "该副本不在 SyncStateSet {set} 中，它缺少的已确认消息将永久丢失。"
  },
  "actions.elect-instead": { "en": "If you can restart a member of the SyncStateSet, do that instead.", "zh": "如果能恢复集合中的任一副本，请优先恢复它。" },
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
  "actions.drain-master": {
    "en": "The group switches over to another replica. Writes pause briefly, and no message is lost. If no replica can take over, this one remains the master.",
    "zh": "该组会通过计划内切换改用其他副本：写入短暂停顿，不丢消息。如果没有副本能接管，它继续担任 Master。"
  },
  "actions.drain-until": {
    "en": "A drained replica becomes master only if no other replica is eligible.",
    "zh": "在取消排空之前，只有其他副本都不能担任时它才会成为 Master。"
  },
  "actions.undrain": { "en": "Undrain", "zh": "取消排空" },
  "actions.undrain-who": { "en": "Undrain {who}?", "zh": "取消排空 {who}？" },
  "actions.undrain-what": {
    "en": "The replica can become master again. Undraining does not start a switchover.",
    "zh": "它可以和其他副本一样重新成为 Master。此操作不会把 Master 切回来。"
  },
  "actions.undrain-machine": {
    "en": "The {n} {n:replica/replicas} on this machine can become master again. Undraining does not start a switchover.",
    "zh": "它上面的 {n} 个副本可以重新成为 Master。此操作不会把 Master 切回来。"
  },
  "actions.why-master": { "en": "Why still master?", "zh": "为何仍是 Master？" },
  "actions.drain-machine": {
    "en": "This machine has {n} {n:replica/replicas}. A drained replica becomes master only if no other replica is eligible.",
    "zh": "该机器上有 {n} 个副本。在取消排空之前，只有其他副本都不能担任时它们才会成为 Master。"
  },
  "actions.drain-one-master": {
    "en": "1 replica is a master. Its group switches over: writes pause briefly, and no message is lost. The drain continues if you close this page.",
    "zh": "其中 1 个是 Master，该组会进行计划内切换：写入短暂停顿，不丢消息。关闭本页面后仍会继续。"
  },
  "actions.drain-masters": {
    "en": "{n} replicas are masters. Their groups switch over one at a time: writes pause briefly, and no message is lost. The drain continues if you close this page.",
    "zh": "其中 {n} 个是 Master，各组会逐个进行计划内切换：写入短暂停顿，不丢消息。关闭本页面后仍会继续。"
  },
  "actions.stuck": {
    "en": "No replica on another machine can take over now: {names}. The master of each stays on this machine until a replica can.",
    "zh": "以下组目前在其他机器上没有副本能接管：{names}。在有副本能接管之前，它们留在原处。"
  }
};
