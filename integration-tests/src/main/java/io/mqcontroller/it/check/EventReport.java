package io.mqcontroller.it.check;

import io.mqcontroller.it.history.MessageKind;
import io.mqcontroller.it.history.Receipt;
import io.mqcontroller.it.history.Send;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;

/**
 * Says what the application saw of one event.
 *
 * @param pauseMs the longest time without the acknowledgement of a plain synchronous send
 * @param delaysMs the longest of each delay; absent if no such message was delivered
 */
public record EventReport(
        EventWindow event, int sends, long pauseMs, Map<Delay, Long> delaysMs, List<Violation> violations) {

    static EventReport of(EventWindow event, MessageRules messages, List<Violation> violations) {
        List<Send> begun = messages.sends().stream()
                .filter(send -> event.contains(send.startMs()))
                .toList();
        Map<Delay, Long> delaysMs = new EnumMap<>(Delay.class);
        for (Delay delay : Delay.values()) {
            begun.stream()
                    .filter(Send::isAcknowledged)
                    .flatMapToLong(send -> delayMs(delay, send, messages).stream())
                    .max()
                    .ifPresent(longestMs -> delaysMs.put(delay, longestMs));
        }
        return new EventReport(
                event,
                begun.size(),
                pauseMs(event, messages),
                delaysMs,
                violations.stream()
                        .filter(violation -> event.contains(violation.atMs()))
                        .toList());
    }

    private static OptionalLong delayMs(Delay delay, Send send, MessageRules messages) {
        MessageKind kind = MessageKind.of(send.key());
        if (delay == Delay.REPLY && kind == MessageKind.REQUEST) {
            return OptionalLong.of(send.endMs() - send.startMs());
        }
        return delay.consumersOf(kind).stream()
                .flatMap(consumer -> messages.firstDelivery(new Receipt(send.key(), consumer)).stream())
                .mapToLong(first -> Math.max(0, first.startMs() - send.endMs() - kind.delayMs()))
                .min();
    }

    /** The window's bounds count too, so that sends that never resume show as a pause. */
    private static long pauseMs(EventWindow event, MessageRules messages) {
        long[] acknowledgedMs = messages.acknowledged()
                .filter(send -> MessageKind.of(send.key()) == MessageKind.SYNC)
                .mapToLong(Send::endMs)
                .filter(event::contains)
                .sorted()
                .toArray();
        long previousMs = event.beginMs();
        long longestMs = 0;
        for (long atMs : acknowledgedMs) {
            longestMs = Math.max(longestMs, atMs - previousMs);
            previousMs = atMs;
        }
        return Math.max(longestMs, event.endMs() - previousMs);
    }

    /** Counts the messages that broke a rule, each once however many consumers were affected. */
    public long count(Rule rule) {
        return violations.stream()
                .filter(violation -> violation.rule() == rule)
                .map(Violation::key)
                .distinct()
                .count();
    }
}
