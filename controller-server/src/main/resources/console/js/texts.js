/**
 * All texts of the page, in each language that it speaks. What stands in braces is put in by the caller. The table is JSON, for a test
 * reads it. Names of keys, commands and errors are the same in all languages; so is what the controllers say.
 */
export const TEXTS = {
  "page.skip": { "en": "Skip to the groups", "zh": "跳到 Broker 组列表" },
  "page.unknown": { "en": "There is nothing at this address: {address}", "zh": "该地址不存在：{address}" },
  "page.all-groups": { "en": "All groups", "zh": "全部 Broker 组" },
  "page.without-master": { "en": "{n} without master", "zh": "{n} 个组无 Master" },
  "page.language": { "en": "Language", "zh": "语言" },
  "page.close": { "en": "Close", "zh": "关闭" },
  "page.cancel": { "en": "Cancel", "zh": "取消" },
  "page.no-answer": { "en": "The controller does not answer.", "zh": "Controller 无响应。" },

  "theme.title": { "en": "Colours", "zh": "配色" },
  "theme.system": { "en": "system", "zh": "跟随系统" },
  "theme.light": { "en": "light", "zh": "浅色" },
  "theme.dark": { "en": "dark", "zh": "深色" },

  "keys.search": { "en": "search", "zh": "搜索" },
  "keys.choose": { "en": "choose", "zh": "选择" },
  "keys.open": { "en": "open", "zh": "打开" },
  "keys.close": { "en": "close", "zh": "关闭" },

  "link.live": { "en": "live", "zh": "实时" },
  "link.none": { "en": "no connection", "zh": "连接中断" },
  "link.signed-out": { "en": "signed out", "zh": "未登录" },
  "link.sign-in": { "en": "Sign in to see this cluster.", "zh": "登录后才能查看该集群。" },
  "link.never": { "en": "This controller does not answer.", "zh": "该 Controller 无响应。" },
  "link.since": {
    "en": "No connection since {time}. What is shown is as it was then; the groups may be otherwise now.",
    "zh": "自 {time} 起连接中断。页面停留在当时的状态，各组现在的情况可能已经不同。"
  },

  "nodes.title": { "en": "Controllers", "zh": "Controller" },
  "nodes.leader": { "en": "leader", "zh": "Leader" },
  "nodes.follower": { "en": "follower", "zh": "Follower" },
  "nodes.learner": { "en": "learner", "zh": "Learner" },
  "nodes.this": { "en": "(this page)", "zh": "（本页面）" },
  "nodes.silent": { "en": "does not answer", "zh": "无响应" },
  "nodes.snapshot": { "en": "gets a snapshot", "zh": "正在接收快照" },
  "nodes.behind": { "en": "{n} entries behind", "zh": "落后 {n} 条日志" },
  "nodes.not-ready": { "en": "not ready", "zh": "未就绪" },
  "nodes.answers": { "en": "answers", "zh": "有响应" },
  "nodes.ok": { "en": "up to date", "zh": "已同步" },
  "nodes.unknown-why": { "en": "Only the leader knows.", "zh": "只有 Leader 知道。" },
  "nodes.no-leader": {
    "en": "No controller leads: groups go on as they are, and nothing switches. Is a majority of the controllers up?",
    "zh": "当前没有 Leader：各组保持现状继续运行，但无法进行主备切换。请确认多数 Controller 是否在运行。"
  },
  "nodes.outside": {
    "en": "This is {self}, which takes no part in the cluster: what it shows may be old. Open the page of another controller.",
    "zh": "本页面所在的 {self} 不属于该集群：显示的内容可能已过时。请打开其他 Controller 的页面。"
  },
  "nodes.follows": {
    "en": "{leader} leads. This is {self}, which shows what the leader knows.",
    "zh": "Leader 是 {leader}。本页面来自 {self}，显示 Leader 所知的状态。"
  },
  "nodes.not-told": {
    "en": "{leader} leads. This is {self}, which does not hear from the leader which replicas are alive and how far slaves are behind.",
    "zh": "Leader 是 {leader}。本页面来自 {self}，它没有从 Leader 得知副本是否存活、Slave 落后多少。"
  },
  "nodes.open-leader": { "en": "Open the leader's page", "zh": "打开 Leader 的页面" },

  "charts.title": { "en": "Last half hour", "zh": "最近半小时" },
  "charts.without-master": { "en": "Groups without a master", "zh": "无 Master 的组" },
  "charts.dead": { "en": "Replicas not alive", "zh": "失联的副本" },
  "charts.lag": { "en": "Longest lag of a slave, s", "zh": "Slave 最大延迟（秒）" },

  "groups.title": { "en": "Groups", "zh": "Broker 组" },
  "groups.hint": { "en": "Name, cluster or address ( / )", "zh": "名称、集群或地址（按 /）" },
  "groups.search": { "en": "Search groups", "zh": "搜索 Broker 组" },
  "groups.filters": { "en": "Show groups by state", "zh": "按状态筛选" },
  "groups.state": { "en": "State", "zh": "状态" },
  "groups.group": { "en": "Group", "zh": "组" },
  "groups.master": { "en": "Master", "zh": "Master" },
  "groups.epoch": { "en": "Epoch", "zh": "Epoch" },
  "groups.replicas": { "en": "Replicas", "zh": "副本" },
  "groups.set-epoch": { "en": "Set epoch", "zh": "Set Epoch" },
  "groups.lag": { "en": "Lag", "zh": "延迟" },
  "groups.legend": {
    "en": "Filled: in the SyncStateSet. Ring: master. Struck through: not alive. Underlined: drained.",
    "zh": "实心：在 SyncStateSet 中。圆环：Master。删除线：失联。下划线：已排空。"
  },
  "groups.lag-of": { "en": "The slave that is furthest behind", "zh": "落后最多的 Slave" },
  "groups.all": { "en": "all", "zh": "全部" },
  "groups.without-master": { "en": "no master", "zh": "无 Master" },
  "groups.unwell": { "en": "at risk or behind", "zh": "有风险或落后" },
  "groups.found": { "en": "{n} found", "zh": "找到 {n} 个" },
  "groups.none": { "en": "No broker has registered yet.", "zh": "还没有 Broker 注册。" },
  "groups.join": {
    "en": "These lines in its broker.conf let a broker join:",
    "zh": "在 broker.conf 中加入以下配置，Broker 即可加入："
  },
  "groups.none-such": { "en": "No group is like that.", "zh": "没有符合条件的组。" },

  "state.none": { "en": "no master", "zh": "无 Master" },
  "state.dead": { "en": "master dead", "zh": "Master 失联" },
  "state.risk": { "en": "at risk", "zh": "有风险" },
  "state.behind": { "en": "behind", "zh": "落后" },
  "state.fresh": { "en": "not elected", "zh": "尚未选主" },
  "state.unknown": { "en": "–", "zh": "–" },
  "state.ok": { "en": "ok", "zh": "正常" },

  "state.damaged": { "en": "log damaged", "zh": "日志损坏" },
  "state.single": { "en": "one replica", "zh": "单副本" },

  "problems.since": { "en": "{what}, since {time}", "zh": "{what}，自 {time} 起" },
  "problems.first-since": { "en": "{what}, the first since {time}", "zh": "{what}，最早自 {time} 起" },
  "problems.since-time": { "en": "Since {time}.", "zh": "自 {time} 起。" },
  "problems.alive": { "en": "replica {id} is alive", "zh": "副本 {id} 存活" },
  "problems.dead": { "en": "replica {id} is dead", "zh": "副本 {id} 失联" },
  "problems.runbook": { "en": "Runbook", "zh": "处理手册" },

  "replica.master": { "en": "master", "zh": "Master" },
  "replica.slave": { "en": "slave", "zh": "Slave" },
  "replica.in-set": { "en": "in the SyncStateSet", "zh": "在 SyncStateSet 中" },
  "replica.not-in-set": { "en": "not in the SyncStateSet", "zh": "不在 SyncStateSet 中" },
  "replica.in-sync": { "en": "in sync", "zh": "已同步" },
  "replica.not-in-sync": { "en": "not in the set", "zh": "未同步" },
  "replica.not-alive": { "en": "not alive", "zh": "失联" },
  "replica.drained": { "en": "drained", "zh": "已排空" },
  "replica.behind": { "en": "{lag} behind", "zh": "落后 {lag}" },
  "replica.lag-unknown": { "en": "not known how far behind", "zh": "落后多少未知" },

  "detail.absent": { "en": "This cluster has no such group.", "zh": "该集群中没有这个组。" },
  "detail.removed": { "en": "This group was removed.", "zh": "该组已被删除。" },
  "detail.nobody": { "en": "Nobody can be elected: {why}", "zh": "无法选出 Master：{why}" },
  "detail.none": { "en": "none", "zh": "无" },
  "detail.with-epoch": { "en": "{what}, epoch {epoch}", "zh": "{what}，Epoch {epoch}" },
  "detail.lease": { "en": "Lease", "zh": "租约" },
  "detail.lease-left": { "en": "nobody else is elected for {time} yet", "zh": "{time}内不会选出其他 Master" },
  "detail.heartbeat": { "en": "Last heartbeat", "zh": "最近心跳" },
  "detail.ago": { "en": "{time} ago", "zh": "{time}前" },
  "detail.ago-through": { "en": "{time} ago, through {nodes}", "zh": "{time}前，经由 {nodes}" },
  "detail.timeout": { "en": "Counts as dead after", "zh": "判定失联的时限" },
  "detail.log-begin": { "en": "Log begins at", "zh": "日志起点" },
  "detail.lacks-backlog": { "en": "Lacks unconsumed messages", "zh": "缺少未消费的消息" },
  "detail.log-end": { "en": "Log ends at", "zh": "日志末尾" },
  "detail.behind": { "en": "Behind", "zh": "落后" },
  "detail.messages": { "en": "{n} messages", "zh": "{n} 条消息" },
  "detail.caught-up": { "en": "had everything {time} ago", "zh": "{time}前已追平" },
  "detail.not-connected": { "en": "not connected", "zh": "未连接" },
  "detail.ahead": { "en": "no: it has {bytes} that its master does not have", "zh": "否：它比 Master 多出 {bytes}" },
  "detail.agent": { "en": "Agent", "zh": "Agent" },
  "detail.yes": { "en": "yes", "zh": "有" },
  "detail.no": { "en": "no", "zh": "无" },
  "detail.not-electable": { "en": "Can't be master", "zh": "不能成为 Master" },
  "detail.why-not-in-sync": { "en": "Not in sync", "zh": "未同步的原因" },

  "history.title": { "en": "Roles", "zh": "角色变化" },
  "history.now": { "en": "now", "zh": "现在" },
  "lags.title": { "en": "Lag, last half hour", "zh": "延迟（最近半小时）" },
  "lags.none": { "en": "none", "zh": "无" },
  "lags.most": { "en": "up to {lag}", "zh": "最多 {lag}" },

  "machines.title": { "en": "Machines", "zh": "机器" },
  "machines.machine": { "en": "Machine", "zh": "机器" },
  "machines.masters": { "en": "Masters", "zh": "Master" },
  "machines.replicas": { "en": "Replicas", "zh": "副本" },
  "machines.dead": { "en": "Not alive", "zh": "失联" },
  "machines.drained": { "en": "Drained", "zh": "已排空" },
  "machines.action": { "en": "Action", "zh": "操作" },

  "places.if": { "en": "If {name} dies", "zh": "如果 {name} 宕机" },
  "places.choose": {
    "en": "Choose a machine or a zone to see what would follow if it died. Without a red one some groups would have no master.",
    "zh": "选择一台机器或一个可用区，查看它宕机的后果。红色表示：它宕机后有的组将没有 Master。"
  },
  "places.unsure": {
    "en": "The leader does not tell this controller which replicas are alive: all are taken to be.",
    "zh": "Leader 没有告诉本 Controller 哪些副本存活：以下假定全部存活。"
  },
  "places.nobody": { "en": "No broker is on {name}.", "zh": "{name} 上没有 Broker。" },
  "places.holds": { "en": "{masters} masters · {replicas} replicas", "zh": "{masters} 个 Master · {replicas} 个副本" },
  "places.dependents": { "en": "Groups that would have no master without it: {n}", "zh": "它宕机后将没有 Master 的组：{n}" },
  "places.none-depends": { "en": "Every group would go on without it.", "zh": "它宕机后所有组都能继续服务。" },
  "places.all-go-on": { "en": "Every group would go on.", "zh": "所有组都能继续服务。" },
  "places.stopped": { "en": "Groups that would take no writes, for no other replica could take over: {n}", "zh": "没有其他副本能接管、将无法写入的组：{n}" },
  "places.moved": { "en": "Masters that other replicas would take over: {n}", "zh": "将由其他副本接管的 Master：{n}" },
  "places.alone": { "en": "Groups that would go on with a single replica in sync: {n}", "zh": "能继续服务、但只剩一个同步副本的组：{n}" },
  "places.more": { "en": "and {n} more", "zh": "另有 {n} 个" },

  "copy.copy": { "en": "Copy", "zh": "复制" },
  "copy.copied": { "en": "Copied", "zh": "已复制" },

  "events.title": { "en": "Events", "zh": "事件" },
  "events.leader": { "en": "{leader} leads the controllers, term {term}", "zh": "{leader} 成为 Controller Leader，任期 {term}" },
  "events.no-master": { "en": "no master, epoch {epoch}", "zh": "无 Master，Epoch {epoch}" },
  "events.master": {
    "en": "master {before} → {after}, epoch {epoch}, set {set}",
    "zh": "Master {before} → {after}，Epoch {epoch}，SyncStateSet {set}"
  },
  "events.set": { "en": "set {before} → {after}, set epoch {epoch}", "zh": "SyncStateSet {before} → {after}，Set Epoch {epoch}" },
  "events.replicas-removed": { "en": "replicas removed", "zh": "删除了副本" },
  "events.group-removed": { "en": "group removed", "zh": "删除了组" },
  "events.replica": { "en": "replica {id}", "zh": "副本 {id}" },
  "events.drained": { "en": "{what} drained", "zh": "{what} 已排空" },
  "events.undrained": { "en": "{what} drained no more", "zh": "{what} 已取消排空" },
  "events.members": { "en": "controllers: {what}", "zh": "Controller 成员：{what}" },
  "events.controller": { "en": "controller {id}", "zh": "Controller {id}" },
  "events.asked": { "en": "{controller} was asked: {what}", "zh": "{controller} 收到操作：{what}" },
  "events.unclean": { "en": "UNCLEAN: messages may be lost.", "zh": "UNCLEAN：可能丢失消息。" },
  "events.at": { "en": "{cause} at {address}", "zh": "{cause}，来自 {address}" },
  "events.took": { "en": "{cause}, took {time}", "zh": "{cause}，耗时 {time}" },
  "events.before-start": { "en": "before the start", "zh": "启动之前" },

  "time.ms": { "en": "{n} ms", "zh": "{n} 毫秒" },
  "time.s": { "en": "{n} s", "zh": "{n} 秒" },
  "time.min": { "en": "{n} min", "zh": "{n} 分钟" },
  "time.h": { "en": "{n} h", "zh": "{n} 小时" },

  "session.sign-in": { "en": "Sign in", "zh": "登录" },
  "session.sign-out": { "en": "Sign out", "zh": "退出登录" },
  "session.name": { "en": "Name", "zh": "用户名" },
  "session.password": { "en": "Password", "zh": "密码" },
  "session.why": { "en": "To act from this page.", "zh": "登录后可在本页面执行操作。" },

  "actions.done": { "en": "Done: {what}.", "zh": "已完成：{what}。" },
  "actions.uncertain": {
    "en": "The controller does not answer. Whether it was done, the list and the events will tell.",
    "zh": "Controller 无响应。操作是否已执行，请看列表和事件。"
  },
  "actions.and-more": { "en": "{names} and {n} more", "zh": "{names} 等，另有 {n} 个" },
  "actions.broker": { "en": "broker {id} of {group}", "zh": "{group} 的 Broker {id}" },
  "actions.elect-master": { "en": "Elect a master", "zh": "选举 Master" },
  "actions.elect-master-of": { "en": "Elect a master of {group}?", "zh": "为 {group} 选举 Master？" },
  "actions.elect-at-once": {
    "en": "The controllers do this by themselves as soon as somebody can be elected; now they try at once, and take the best of those who can be.",
    "zh": "只要有副本可选，Controller 会自动选主；现在立即尝试，并从可选的副本中取最合适的。"
  },
  "actions.elect": { "en": "Elect", "zh": "选为 Master" },
  "actions.elect-who": { "en": "Elect {who}?", "zh": "将 {who} 选为 Master？" },
  "actions.elect-first": { "en": "It is the first master of this group.", "zh": "它将是该组的首个 Master。" },
  "actions.elect-safe": {
    "en": "It is in the SyncStateSet: it has what was acknowledged to all of the set.",
    "zh": "它在 SyncStateSet 中：整个集合确认过的消息它都有。"
  },
  "actions.elect-unclean": { "en": "Elect, unclean", "zh": "选为 Master（unclean）" },
  "actions.elect-lossy": { "en": "Elect, and lose messages", "zh": "选为 Master，接受丢消息" },
  "actions.elect-loses": {
    "en": "It is NOT in the SyncStateSet {set}: messages that were acknowledged, and that it does not have, are lost for good.",
    "zh": "它不在 SyncStateSet {set} 中：已确认而它没有的消息将永久丢失。"
  },
  "actions.elect-instead": { "en": "If one of the set can be brought back, do that instead.", "zh": "如果能恢复集合中的任一副本，请优先恢复它。" },
  "actions.wait-lease": {
    "en": "The old master may still take writes by its lease: it is waited for until that is over, {time} at most.",
    "zh": "旧 Master 在租约内可能仍在接受写入：会等到租约结束，最多 {time}。"
  },
  "actions.wait-none": {
    "en": "If the old master still runs, without an agent, where the controllers do not reach it, what it takes meanwhile is lost.",
    "zh": "如果旧 Master 没有 Agent 且仍在 Controller 无法触达的地方运行，它在此期间接受的消息会丢失。"
  },
  "actions.switch-over": { "en": "Switch over", "zh": "切换为 Master" },
  "actions.switch-over-who": { "en": "Make {who} master?", "zh": "将 {who} 切换为 Master？" },
  "actions.switch-over-what": {
    "en": "Writes pause until it has everything, and go on with it. Nothing is lost: if it does not get there in time, all stays as it is.",
    "zh": "写入会暂停到它追平为止，然后由它继续。不会丢消息：如果未能及时追平，则保持现状。"
  },
  "actions.drain": { "en": "Drain", "zh": "排空" },
  "actions.drain-who": { "en": "Drain {who}?", "zh": "排空 {who}？" },
  "actions.drain-master": {
    "en": "It hands over to another replica: writes pause for a moment, nothing is lost. If nobody can take over, it stays master.",
    "zh": "它会把 Master 交给其他副本：写入短暂停顿，不丢消息。如果没有副本能接管，它继续担任 Master。"
  },
  "actions.drain-until": {
    "en": "Until it is undrained, it is master only where nobody else can be.",
    "zh": "在取消排空之前，只有其他副本都不能担任时它才会成为 Master。"
  },
  "actions.undrain": { "en": "Undrain", "zh": "取消排空" },
  "actions.undrain-who": { "en": "Undrain {who}?", "zh": "取消排空 {who}？" },
  "actions.undrain-what": {
    "en": "It may be master again like the others. Nothing is switched back by this.",
    "zh": "它可以和其他副本一样重新成为 Master。此操作不会把 Master 切回来。"
  },
  "actions.undrain-machine": {
    "en": "Its replicas ({n}) may be master again like the others. Nothing is switched back by this.",
    "zh": "它上面的 {n} 个副本可以重新成为 Master。此操作不会把 Master 切回来。"
  },
  "actions.why-master": { "en": "Why still master?", "zh": "为何仍是 Master？" },
  "actions.drain-machine": {
    "en": "Replicas there: {n}. Until they are undrained, they are master only where nobody else can be.",
    "zh": "该机器上有 {n} 个副本。在取消排空之前，只有其他副本都不能担任时它们才会成为 Master。"
  },
  "actions.drain-one-master": {
    "en": "1 of them is master, and handed over: writes of that group pause for a moment. Nothing is lost. It goes on when this page is closed.",
    "zh": "其中 1 个是 Master，会被交接：该组写入短暂停顿，不丢消息。关闭本页面后仍会继续。"
  },
  "actions.drain-masters": {
    "en": "{n} of them are master, and handed over one after the other: each time writes of that group pause for a moment. Nothing is lost. It goes on when this page is closed.",
    "zh": "其中 {n} 个是 Master，会逐个交接：每次该组写入短暂停顿，不丢消息。关闭本页面后仍会继续。"
  },
  "actions.stuck": {
    "en": "Nobody elsewhere can take over now: {names}. These stay where they are until somebody can.",
    "zh": "以下组目前在其他机器上没有副本能接管：{names}。在有副本能接管之前，它们留在原处。"
  }
};
