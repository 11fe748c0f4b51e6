package io.mqcontroller.example.spring;

import org.apache.rocketmq.common.consumer.ConsumeFromWhere;
import org.apache.rocketmq.spring.annotation.RocketMQMessageListener;
import org.apache.rocketmq.spring.core.RocketMQListener;
import org.jspecify.annotations.NullMarked;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.stereotype.Component;

/** Consumes the orders. If it throws an exception, the broker delivers that order again later. */
@NullMarked
@Component
@RocketMQMessageListener(
        topic = "orders",
        consumerGroup = "orders-spring",
        consumeFromWhere = ConsumeFromWhere.CONSUME_FROM_FIRST_OFFSET)
class OrderListener implements RocketMQListener<String> {
    private static final Logger LOG = LoggerFactory.getLogger(OrderListener.class);

    @Override
    public void onMessage(String order) {
        // An order can arrive twice. A real handler skips the orders that its database already has.
        LOG.info("received {}", order);
    }
}
