------------------------------ MODULE WayBack ------------------------------
(***************************************************************************)
(* Which replicas outside the SyncStateSet may be elected cleanly.         *)
(*                                                                         *)
(* A master may offer that such "former members" stay electable. While the *)
(* controllers may have recorded one, the master withholds. An item is     *)
(* anything that must not be undone once a client has seen it: a message   *)
(* that was acknowledged or read, a change of metadata, an offset reset.   *)
(*                                                                         *)
(* The minimum does not appear: each request may or may not carry an       *)
(* offer, and the controllers may ignore it. That includes every change of *)
(* the minimum, older masters and older leaders. An election may happen at *)
(* any time, which includes restarts and a master that gives way. Logs are *)
(* sets; MasterElection.tla covers their order and the expiry of leases.   *)
(***************************************************************************)
EXTENDS Naturals, FiniteSets, TLC

CONSTANTS Replica, MaxEpoch, MaxVersion, MaxLost, Mutant

VARIABLES
    record,    \* what the controllers have recorded
    follows,   \* the newest epoch that each replica knows
    role,      \* the state of each master's agent
    data,      \* of each replica
    source,    \* the master of the newest known epoch, once the replica has copied from it
    lost,      \* the replicas that have restarted with less than their mark
    visible    \* history: what clients have seen

vars == <<record, follows, role, data, source, lost, visible>>

Candidates == record.set \cup record.former

\* "asked" is the set in doubt, "reply" holds a lease on its way, and "opened" says that the kept members have arrived.
NoRole == [set |-> {}, version |-> 0, asked |-> {}, offered |-> FALSE, vouched |-> {}, withholds |-> FALSE, reply |-> {},
           leased |-> FALSE, opened |-> FALSE, unchanged |-> FALSE, previous |-> {}]

IsMaster(r) == role[r].set # {}
IsCurrent(r) == IsMaster(r) /\ follows[r] = record.epoch
Inherited(r) == {item \in data[r] : item < follows[r]}

Init == \E m \in Replica :
    /\ record = [master |-> m, epoch |-> 1, version |-> 0, set |-> Replica, former |-> {}]
    /\ follows = [r \in Replica |-> 1]
    /\ role = [r \in Replica |-> IF r = m THEN [NoRole EXCEPT !.set = Replica, !.leased = TRUE, !.opened = TRUE] ELSE NoRole]
    /\ data = [r \in Replica |-> {}]
    /\ source = [r \in Replica |-> {m} \ {r}]
    /\ lost = {}
    /\ visible = {}

Elect(r) == \E set \in {{r}, {r} \cup (record.set \ {record.master})} :
    /\ r \in Candidates \ lost
    /\ record.epoch < MaxEpoch
    /\ record' = [record EXCEPT !.master = r, !.epoch = @ + 1, !.set = set, !.former = Candidates \ set]
    /\ UNCHANGED <<follows, role, data, source, lost, visible>>

TakeRole(r) == \E withholds \in BOOLEAN :
    /\ follows[r] < record.epoch /\ r \notin lost
    /\ follows' = [follows EXCEPT ![r] = record.epoch]
    /\ source' = [source EXCEPT ![r] = {}]
    /\ role' = [role EXCEPT ![r] = IF r # record.master THEN NoRole ELSE
            [NoRole EXCEPT !.set = record.set, !.version = record.version, !.withholds = withholds, !.unchanged = TRUE,
                           !.previous = IF follows[r] = record.epoch - 1 THEN source[r] ELSE {}]]
    /\ UNCHANGED <<record, data, lost, visible>>

\* The replicas that have the log which this master has opened to consumers.
Proven(r) ==
    IF role[r].unchanged
    THEN role[r].previous \cup {s \in Candidates : Inherited(r) \subseteq data[s] \/ Mutant = "LogsNotCompared"}
    ELSE {}

\* The slaves leave, or a slave with everything joins.
Ask(r) == \E offers \in BOOLEAN, set \in {{r}} \cup {role[r].set \cup {s} : s \in {s \in Replica : data[s] = data[r]}} :
    /\ IsCurrent(r) /\ role[r].asked = {} /\ set # role[r].set /\ record.version < MaxVersion
    /\ role' = [role EXCEPT ![r].asked = set, ![r].offered = offers,
            ![r].vouched = IF offers /\ role[r].opened THEN role[r].set \ set ELSE {},
            ![r].withholds = @ \/ (offers /\ role[r].unchanged /\ Mutant # "PreviousMasterNotAwaited")]
    /\ UNCHANGED <<record, follows, data, source, lost, visible>>

Offer(r) == Proven(r) \cup IF role[r].leased THEN record.former ELSE {}

Alter(r) == \E former \in {{}, IF role[r].offered THEN Offer(r) \cup role[r].vouched ELSE {}} :
    /\ IsCurrent(r) /\ role[r].asked # {} /\ role[r].version = record.version
    /\ record' = [record EXCEPT !.version = @ + 1, !.set = role[r].asked, !.former = former \ role[r].asked]
    /\ UNCHANGED <<follows, role, data, source, lost, visible>>

LearnSet(r) ==
    /\ IsCurrent(r) /\ role[r].version < record.version
    /\ role' = [role EXCEPT ![r].set = record.set, ![r].version = record.version, ![r].asked = {}, ![r].vouched = {},
            ![r].offered = FALSE, ![r].withholds = role[r].offered /\ Mutant # "OnlyTheMinimumProtects"]
    /\ UNCHANGED <<record, follows, data, source, lost, visible>>

GrantLease(r) == \E kept \in {{}, IF role[r].withholds \/ role[r].offered THEN record.former \cap Offer(r) ELSE {}} :
    /\ IsCurrent(r) /\ role[r].reply = {}
    /\ record' = [record EXCEPT !.former = kept]
    /\ role' = [role EXCEPT ![r].reply = {[version |-> record.version, any |-> kept # {}]}]
    /\ UNCHANGED <<follows, data, source, lost, visible>>

LearnLease(r) == \E reply \in role[r].reply :
    LET settled == /\ role[r].asked = {} \/ Mutant = "ChangeInDoubtIgnored"
                   /\ reply.version = role[r].version \/ Mutant = "StaleLeaseCounts"
    IN  /\ role' = [role EXCEPT ![r].reply = {}, ![r].leased = TRUE, ![r].withholds = @ /\ (reply.any \/ ~settled)]
        /\ UNCHANGED <<record, follows, data, source, lost, visible>>

Store(r) ==
    /\ role[r].opened
    /\ data' = [data EXCEPT ![r] = @ \cup {follows[r]}]
    /\ UNCHANGED <<record, follows, role, source, lost, visible>>

Copy(s) == \E m \in Replica \ {s} :
    /\ IsMaster(m) /\ follows[m] = follows[s] /\ s \notin lost
    /\ data' = [data EXCEPT ![s] = data[m]]
    /\ source' = [source EXCEPT ![s] = {m}]
    /\ UNCHANGED <<record, follows, role, lost, visible>>

AllHave(r, items) == \A s \in role[r].set \cup role[r].asked : items \subseteq data[s]

\* Consumers read all that a new master has inherited, even while it withholds.
Open(r) ==
    /\ role[r].leased /\ ~role[r].opened /\ AllHave(r, Inherited(r))
    /\ role' = [role EXCEPT ![r].opened = TRUE]
    /\ visible' = visible \cup Inherited(r)
    /\ UNCHANGED <<record, follows, data, source, lost>>

Expose(r) ==
    /\ role[r].opened /\ ~role[r].withholds /\ AllHave(r, data[r])
    /\ role' = [role EXCEPT ![r].unchanged = FALSE, ![r].previous = {}]
    /\ visible' = visible \cup data[r]
    /\ UNCHANGED <<record, follows, data, source, lost>>

LoseStore(r) ==
    /\ Cardinality(lost) < MaxLost
    /\ lost' = IF Mutant = "MarkIgnored" THEN lost ELSE lost \cup {r}
    /\ data' = [data EXCEPT ![r] = {}]
    /\ role' = [role EXCEPT ![r] = NoRole]
    /\ UNCHANGED <<record, follows, source, visible>>

Step == \E r \in Replica :
    \/ Elect(r) \/ TakeRole(r) \/ Ask(r) \/ Alter(r) \/ LearnSet(r) \/ GrantLease(r) \/ LearnLease(r)
    \/ Store(r) \/ Copy(r) \/ Open(r) \/ Expose(r) \/ LoseStore(r)

Spec == Init /\ [][Step]_vars

NothingVisibleIsUndone == \A r \in Candidates \ lost : visible \subseteq data[r]

Symmetry == Permutations(Replica)
=============================================================================
