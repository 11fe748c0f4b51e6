package io.mqcontroller.mqctl.admin;

import io.mqcontroller.wire.remoting.Answer;

/** Names RocketMQ's request codes. */
enum AdminRequest {
    PULL_MESSAGE(11),
    UPDATE_CONSUMER_OFFSET(15),
    UPDATE_AND_CREATE_TOPIC(17),
    GET_ALL_TOPIC_CONFIG(21),
    GET_MAX_OFFSET(30),
    GET_MIN_OFFSET(31),
    GET_ALL_CONSUMER_OFFSET(43),
    GET_ALL_DELAY_OFFSET(45),
    GET_BROKER_CLUSTER_INFO(106),
    UPDATE_AND_CREATE_SUBSCRIPTIONGROUP(200),
    GET_ALL_SUBSCRIPTIONGROUP_CONFIG(201),
    GET_CONSUMER_CONNECTION_LIST(203),
    GET_KVLIST_BY_NAMESPACE(219),
    GET_CONSUMER_RUNNING_INFO(307),
    UPDATE_AND_GET_GROUP_FORBIDDEN(353),
    SET_MESSAGE_REQUEST_MODE(401),
    GET_ALL_MESSAGE_REQUEST_MODE(402),
    AUTH_LIST_USER(3005),
    AUTH_LIST_ACL(3010);

    private final int code;

    AdminRequest(int code) {
        this.code = code;
    }

    Answer request() {
        return Answer.of(code, "");
    }

    Answer about(String topic, int queue) {
        return request().with("topic", topic).with("queueId", queue);
    }
}
