package io.mqcontroller.agent.runtime;

import io.mqcontroller.agent.core.LostCall;
import io.mqcontroller.proto.controller.LostCall.Kind;
import io.mqcontroller.proto.controller.LostCalls;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/** Converts lost calls to and from the message that the leader relays. */
@NullMarked
public final class LostCallCodec {
    /** A controller accepts 64 KiB, and a call takes up to 48 bytes. */
    public static final int MAX_PER_MESSAGE = 1_024;

    private LostCallCodec() {}

    public static LostCalls encode(List<LostCall> calls) {
        LostCalls.Builder message = LostCalls.newBuilder();
        calls.forEach(call -> message.addCallsBuilder()
                .setKind(Kind.valueOf(call.kind().name()))
                .setNumber(call.number())
                .setAgeMs(call.ageMs())
                .setSession(call.session())
                .setSender(call.sender())
                .setQueueOffset(call.queueOffset()));
        return message.build();
    }

    /** Leaves out the kinds of a newer release, and the marks of last sends, which a companion of 0.7.0 adds and which are no calls. */
    static List<LostCall> decode(LostCalls message) {
        return message.getCallsList().stream()
                .filter(call -> call.getKind() != Kind.KIND_UNSPECIFIED && call.getKind() != Kind.UNRECOGNIZED)
                .filter(call -> call.getKind() != Kind.LAST_SEND)
                .map(call -> new LostCall(
                        LostCall.Kind.valueOf(call.getKind().name()),
                        call.getNumber(),
                        call.getAgeMs(),
                        call.getSession(),
                        call.getSender(),
                        call.getQueueOffset()))
                .toList();
    }
}
