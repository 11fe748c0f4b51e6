package io.mqcontroller.agent.peers.authentication;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.mqcontroller.agent.compatibility.FormatFacts;
import io.mqcontroller.agent.peers.GroupIdentity;
import io.mqcontroller.agent.runtime.AgentRequest;
import io.mqcontroller.agent.runtime.ControllerAccess.User;
import io.mqcontroller.shared.broker.ReplicationTlsMode;
import java.util.List;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

/** Checks the frames by which a slave authenticates for replication. */
@NullMarked
class AdmissionGoldenTest {
    private static final GroupIdentity GROUP = new GroupIdentity("the-cluster", "the-group");

    @Test
    void framesKeepTheirEncoding() {
        FormatFacts facts = new FormatFacts();
        byte[] nonce = "0123456789abcdef".getBytes(UTF_8);
        byte[] statement = AuthenticationFrames.statement(nonce, 11, GROUP);
        BrokerCredentials credentials =
                new BrokerCredentials(List.of(new User("new", "new-secret"), new User("old", "old-secret")));

        facts.addBytes("challenge", AuthenticationFrames.challenge(nonce));
        facts.addBytes("statement", statement);
        facts.addBytes("proof", credentials.prove(statement));
        for (Rejection rejection : Rejection.values()) {
            facts.addBytes("rejection " + rejection, AuthenticationFrames.rejection(rejection));
        }
        RemotingCommand question = GROUP.request(AgentRequest.AUTHENTICATES.code());
        question.getExtFields().forEach((name, value) -> facts.add("request field " + name, value));
        // Each process draws its own number.
        String process = Long.toString(ReplicationProbe.PROCESS);
        new CredentialsQuestion(credentials, ReplicationTlsMode.OFF)
                .processRequest(null, question)
                .getExtFields()
                .forEach((name, value) ->
                        facts.add("response field " + name, value.equals(process) ? "PROCESS" : value));
        facts.assertCompatible("admission-frames");
    }
}
