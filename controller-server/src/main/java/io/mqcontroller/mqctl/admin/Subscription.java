package io.mqcontroller.mqctl.admin;

/** Names a consumer group's use of a topic. */
public record Subscription(String topic, String group) {}
