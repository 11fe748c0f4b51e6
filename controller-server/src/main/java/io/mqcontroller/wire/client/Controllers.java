package io.mqcontroller.wire.client;

import io.mqcontroller.proto.controller.ClientFrame;
import io.mqcontroller.proto.controller.ClusterRequest;
import io.mqcontroller.proto.controller.ControllerMember;
import io.mqcontroller.proto.controller.ServerFrame;
import io.mqcontroller.proto.controller.Status;
import io.mqcontroller.proto.controller.StatusCode;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;

/** Client of the controllers of one cluster: asks any of them, the leader, or each. */
public final class Controllers {
    /** What a user is told whom the controllers reject. */
    public static final String REJECTED =
            "the cluster requires TLS or credentials that this command lacks, or a trusted host. For credentials, give --ca, and --cert"
                    + " with --key or --user; on a controller's machine, -c controller.conf; if --endpoints or"
                    + " MQCTL_ENDPOINTS is set, a context's credentials need --context";

    /** Short, so that the next controller is asked soon if one is gone. */
    private static final long MAX_CONNECT_MS = 2_000;

    /** Sockets take their timeouts as an int. */
    private static final long MAX_TIMEOUT_MS = TimeUnit.DAYS.toMillis(1);

    /** How long discovery waits for another answer after the first one, which mostly names all members. */
    private static final long LATE_MS = 300;

    /** Longer than a controller with a busy disk takes to say how it is. */
    private static final long SLOW_MS = 2_000;

    private final List<Endpoint> endpoints;

    /** Members that others have named. Those that were named by the user may be gone one day, while a command goes on. */
    private final Set<Endpoint> met = new ConcurrentSkipListSet<>(Comparator.comparing(Endpoint::toString));

    /** The last attempt to connect to these has failed. */
    private final Set<Endpoint> failed = ConcurrentHashMap.newKeySet();

    private final long timeoutMs;
    private final String version;
    private final Login login;

    /**
     * @param endpoints those that are known from the start
     * @param timeoutMs for each question
     * @param version of this software
     */
    public Controllers(List<Endpoint> endpoints, long timeoutMs, String version, Login login) {
        this.login = login;
        this.endpoints = List.copyOf(endpoints);
        this.timeoutMs = Math.min(timeoutMs, MAX_TIMEOUT_MS);
        this.version = version;
    }

    /** The result of asking one controller: an answer, whatever its code, or the reason why there is none. */
    public record Answer(Endpoint endpoint, ServerFrame frame, String failure, boolean connectionRejected) {
        Answer(Endpoint endpoint, ServerFrame frame, String failure) {
            this(endpoint, frame, failure, false);
        }

        static Answer failed(Endpoint endpoint, IOException cause) {
            return new Answer(endpoint, null, NetworkFailure.inWords(cause), cause instanceof RejectedException);
        }

        /** Whether the controller is there, and wants TLS or other credentials. */
        public boolean isRejected() {
            return connectionRejected || isThere() && frame.getStatus().getCode() == StatusCode.NO_PERMISSION;
        }

        public boolean isThere() {
            return frame != null;
        }
    }

    public List<Endpoint> endpoints() {
        return endpoints;
    }

    public long timeoutMs() {
        return timeoutMs;
    }

    /** Asks the controllers in turn until one answers. */
    public ServerFrame askAny(Supplier<ClientFrame.Builder> request) throws CallException {
        Map<Endpoint, String> failures = new LinkedHashMap<>();
        boolean rejected = false;
        for (Endpoint endpoint : known()) {
            Answer answer = ask(endpoint, request.get(), timeoutMs);
            if (answer.isThere()) {
                return checked(answer.frame(), endpoint);
            }
            failures.put(endpoint, answer.failure());
            rejected |= answer.isRejected();
        }
        throw new CallException(ExitCode.UNAVAILABLE, nobodyAnswers(failures, rejected));
    }

    /** Asks several controllers at the same time; the answers are in their order. */
    public List<Answer> askEach(List<Endpoint> whom, Supplier<ClientFrame.Builder> request) {
        return askEach(whom, endpoint -> request.get());
    }

    /** Asks several controllers at the same time, each for something else; the answers are in their order. */
    public List<Answer> askEach(List<Endpoint> whom, Function<Endpoint, ClientFrame.Builder> request) {
        BlockingQueue<Answer> unused = new LinkedBlockingQueue<>();
        List<FutureTask<Answer>> questions = new ArrayList<>();
        for (Endpoint endpoint : whom) {
            questions.add(begin(endpoint, () -> request.apply(endpoint), unused));
        }
        List<Answer> answers = new ArrayList<>();
        for (int i = 0; i < whom.size(); i++) {
            answers.add(result(questions.get(i), whom.get(i)));
        }
        return answers;
    }

    /**
     * The same, but once one has answered the others have two seconds each: one that is frozen must not hold up what a person
     * looks at.
     */
    public List<Answer> askEachSoon(List<Endpoint> whom, Supplier<ClientFrame.Builder> request) {
        BlockingQueue<Answer> told = new LinkedBlockingQueue<>();
        whom.forEach(endpoint -> begin(endpoint, request, told));
        Map<Endpoint, Answer> answers = new LinkedHashMap<>();
        whom.forEach(endpoint -> answers.put(endpoint, new Answer(endpoint, null, "timed out")));
        boolean answered = false;
        for (int left = whom.size(); left > 0; left--) {
            Answer answer = next(told, answered ? SLOW_MS : Long.MAX_VALUE);
            if (answer == null) {
                break;
            }
            answers.put(answer.endpoint(), answer);
            answered |= answer.isThere();
        }
        return List.copyOf(answers.values());
    }

    /** @param told gets the answer, too */
    private FutureTask<Answer> begin(
            Endpoint endpoint, Supplier<ClientFrame.Builder> request, BlockingQueue<Answer> told) {
        FutureTask<Answer> question = new FutureTask<>(() -> ask(endpoint, request.get(), timeoutMs));
        Thread thread = new Thread(
                () -> {
                    question.run();
                    told.add(result(question, endpoint));
                },
                "ask-" + endpoint);
        thread.setDaemon(true);
        thread.start();
        return question;
    }

    private static Answer result(FutureTask<Answer> question, Endpoint endpoint) {
        try {
            return question.get();
        } catch (ExecutionException e) {
            return new Answer(endpoint, null, e.getCause().toString());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return new Answer(endpoint, null, "interrupted");
        }
    }

    /**
     * Finds the addresses of all members of the cluster. An endpoint by which no member is known counts only if it responds, because it
     * may be that of a controller that was replaced.
     */
    public List<Endpoint> discover() throws CallException {
        Map<Endpoint, String> members = members();
        List<Endpoint> others = endpoints.stream()
                .filter(endpoint -> "".equals(members.get(endpoint)))
                .toList();
        if (others.size() < members.size()) {
            new Controllers(others, Math.min(timeoutMs, SLOW_MS), version, login)
                    .askEach(others, Controllers::clusterRequest).stream()
                            .filter(answer -> !answer.isThere() && !answer.isRejected())
                            .forEach(answer -> members.remove(answer.endpoint()));
        }
        return List.copyOf(members.keySet());
    }

    private static ClientFrame.Builder clusterRequest() {
        return ClientFrame.newBuilder().setCluster(ClusterRequest.getDefaultInstance());
    }

    /**
     * Finds all members of the cluster with their ids, by asking the known ones. Waits only shortly for others after the
     * first answer, because each member knows all. The id of an address that no member is known by is empty.
     */
    public Map<Endpoint, String> members() throws CallException {
        BlockingQueue<Answer> told = new LinkedBlockingQueue<>();
        List<Endpoint> known = known();
        known.forEach(endpoint -> begin(endpoint, Controllers::clusterRequest, told));
        Map<Endpoint, String> all = new LinkedHashMap<>();
        for (int left = known.size(); left > 0; left--) {
            Answer answer = next(told, all.isEmpty() ? Long.MAX_VALUE : LATE_MS);
            if (answer == null) {
                break;
            } else if (answer.isThere()) {
                for (ControllerMember member : answer.frame().getCluster().getMembersList()) {
                    all.put(Endpoint.parse(member.getAddress()), member.getNodeId());
                }
            }
        }
        met.addAll(all.keySet());
        endpoints.forEach(endpoint -> all.putIfAbsent(endpoint, ""));
        return all;
    }

    /** Those that the user has named first, and those that have failed last: a long command waits only once for a machine that is gone. */
    List<Endpoint> known() {
        Set<Endpoint> known = new LinkedHashSet<>(endpoints);
        known.addAll(met);
        return known.stream()
                .sorted(Comparator.comparing(Set.copyOf(failed)::contains))
                .toList();
    }

    private static Answer next(BlockingQueue<Answer> told, long waitMs) {
        try {
            return told.poll(waitMs, TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return null;
        }
    }

    /**
     * Asks the leader, and repeats that while there is none.
     *
     * @param changes the request changes something: if its answer is lost it is not sent again
     * @return an answer with code OK
     */
    public ServerFrame askLeader(boolean changes, Supplier<ClientFrame.Builder> request) throws CallException {
        return new LeaderSearch(this, changes, request).answer();
    }

    /** The leader's answer to a request of an operator, through a controller that reaches it where this machine does not. */
    public Answer askLeaderThrough(Endpoint other, ClientFrame.Builder request, long withinMs) {
        if (!request.hasOperator() || withinMs <= 0) {
            return new Answer(other, null, "not asked");
        }
        request.getOperatorBuilder().setThroughAny(true);
        return ask(other, request, withinMs);
    }

    /** Whether there is an answer, and it is no refusal. */
    public static boolean isOk(Answer answer) {
        return answer.isThere() && answer.frame().getStatus().getCode() == StatusCode.OK;
    }

    /** A connection for many questions, one after the other. */
    public ToolConnection connect(Endpoint endpoint) throws CallException {
        try {
            return open(endpoint, timeoutMs);
        } catch (IOException e) {
            String failure = endpoint + ": " + NetworkFailure.inWords(e);
            throw new CallException(
                    ExitCode.UNAVAILABLE,
                    e instanceof RejectedException ? REJECTED + " (" + failure + ")" : "no response from " + failure);
        }
    }

    static String nobodyAnswers(Map<Endpoint, String> failures, boolean rejected) {
        return rejected
                ? REJECTED + " (" + describe(failures) + ")"
                : "no response from " + describe(failures)
                        + "; check the address, and that the controllers are running and not overloaded";
    }

    /**
     * Asks any controller, and then the leader that it names, which knows most. Returns the first answer if there is no
     * leader, or it does not answer.
     */
    public ServerFrame askLeaderOf(Supplier<ClientFrame.Builder> request) throws CallException {
        ServerFrame first = askAny(request);
        if (first.getLeader().getNodeId().isEmpty()) {
            // One that was removed knows the others, but not who leads them.
            first = askEach(discover(), request).stream()
                    .filter(answer -> isOk(answer)
                            && !answer.frame().getLeader().getAddress().isEmpty())
                    .map(Answer::frame)
                    .findFirst()
                    .orElse(first);
        }
        String leader = first.getLeader().getAddress();
        if (leader.isEmpty()) {
            return first;
        }
        Answer answer = ask(Endpoint.parse(leader), request.get(), timeoutMs);
        return answer.isThere() ? checked(answer.frame(), answer.endpoint()) : first;
    }

    /** @param changes if the answer is lost, it is not known whether something was changed, which is a failure */
    Answer askOnce(Endpoint endpoint, ClientFrame.Builder request, long leftMs, boolean changes) throws CallException {
        // The time may have run out since the check, and 0 would mean no timeout.
        int waitMs = (int) Math.max(1, leftMs);
        try (ToolConnection connection = open(endpoint, waitMs)) {
            try {
                return new Answer(endpoint, connection.call(request, waitMs), "");
            } catch (IOException e) {
                if (changes) {
                    throw new CallException(
                            ExitCode.FAILED,
                            "the connection to " + endpoint + " closed before the response arrived ("
                                    + NetworkFailure.inWords(e)
                                    + "): the outcome is unknown; check the current state before you retry");
                }
                throw e;
            }
        } catch (IOException e) {
            return Answer.failed(endpoint, e);
        }
    }

    private Answer ask(Endpoint endpoint, ClientFrame.Builder request, long withinMs) {
        try (ToolConnection connection = open(endpoint, withinMs)) {
            return new Answer(endpoint, connection.call(request, (int) withinMs), "");
        } catch (IOException e) {
            return Answer.failed(endpoint, e);
        }
    }

    private ToolConnection open(Endpoint endpoint, long withinMs) throws IOException {
        try {
            ToolConnection connection =
                    ToolConnection.open(endpoint, version, login, (int) Math.min(withinMs, MAX_CONNECT_MS));
            failed.remove(endpoint);
            return connection;
        } catch (IOException e) {
            failed.add(endpoint);
            throw e;
        }
    }

    /** @throws CallException if the answer is a refusal; its exit code says of which kind */
    public static ServerFrame checked(ServerFrame frame, Endpoint from) throws CallException {
        Status status = frame.getStatus();
        ExitCode code = switch (status.getCode()) {
            case OK -> ExitCode.OK;
            case NOT_LEADER, OVERLOADED -> ExitCode.UNAVAILABLE;
            case BAD_REQUEST -> ExitCode.USAGE;
            case UNKNOWN_OUTCOME, UNSUPPORTED, STATUS_CODE_UNSPECIFIED, UNRECOGNIZED -> ExitCode.FAILED;
            default -> ExitCode.PRECONDITION;
        };
        if (code != ExitCode.OK) {
            throw new CallException(
                    code,
                    status.getMessage() + " (" + status.getCode() + ", from " + from + ")"
                            + (status.getCode() == StatusCode.NO_PERMISSION ? "; " + REJECTED : ""),
                    false,
                    status.getCode());
        }
        return frame;
    }

    static String describe(Map<Endpoint, String> failures) {
        List<String> texts = new ArrayList<>();
        failures.forEach((endpoint, failure) -> texts.add(endpoint + ": " + failure));
        return String.join("; ", texts);
    }
}
