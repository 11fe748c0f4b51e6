package io.mqcontroller.it.scenario.console;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.mqcontroller.it.controller.ControllerNode;
import io.mqcontroller.it.fixtures.Browser;
import io.mqcontroller.it.process.Checkout;
import io.mqcontroller.it.process.Patience;
import io.mqcontroller.it.remoting.Json;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionTimeoutException;
import org.openqa.selenium.Keys;
import org.openqa.selenium.WebDriverException;

/** Operates the console in the current tab of a browser. Each {@code await} method returns the text that it has accepted. */
record ConsolePage(Browser browser) {
    static final Path PASSWORD_FILE = Checkout.root().resolve("integration-tests/src/test/resources/console-password");
    static final String PASSWORD = "only for tests";

    static String addressOf(ControllerNode node) {
        return "http://" + node.host().at(node.httpPort()) + "/";
    }

    void load(ControllerNode node) {
        browser.driver().get(addressOf(node));
        awaitLive();
    }

    void awaitLive() {
        awaitText("#link", "live"::equals);
    }

    void go(String view) {
        browser.evaluate("location.hash = " + Json.quote("#/" + view));
    }

    void openGroup(String cluster, String name) {
        go("group/" + cluster + "/" + name);
        await("#detail:not([hidden]) #detail-title", name);
        await("#group .roles", "SyncStateSet");
    }

    void search(String words) {
        browser.type("/");
        browser.type(words);
    }

    void choose(String language) {
        browser.evaluate("(() => { const choice = document.getElementById('language'); choice.value = '" + language
                + "'; choice.dispatchEvent(new Event('change')); })()");
    }

    /** Fills in the form that is shown. A console with a shared password has no field for the name. */
    void submitSignIn(String name, String password) {
        awaitText("form:has(#password)", form -> !form.isEmpty());
        if (!name.isEmpty()) {
            browser.evaluate("document.getElementById('name').value = " + Json.quote(name));
        }
        browser.evaluate("document.getElementById('password').value = " + Json.quote(password));
        browser.click("form button.main");
    }

    void signIn(String name, String password) {
        submitSignIn(name, password);
        awaitText("#sign-out", label -> !label.isEmpty());
        awaitText("dialog[open]", String::isEmpty);
    }

    void signInWithPassword() {
        await("#sign-in", "Sign in");
        browser.click("#sign-in");
        signIn("", PASSWORD);
    }

    /** Presses the button of an action with the keyboard, and returns the question. */
    String begin(String action) {
        String button = "main:not([hidden]) [data-action='" + action + "']:enabled";
        awaitText(button, label -> !label.isEmpty());
        browser.evaluate("document.querySelector(" + Json.quote(button) + ").focus()");
        browser.type(Keys.ENTER);
        return awaitText("dialog[open]", question -> !question.isEmpty());
    }

    void confirm() {
        browser.click("dialog[open] button.main");
        awaitText("dialog[open]", String::isEmpty);
    }

    void perform(String action) {
        begin(action);
        confirm();
    }

    /** Waits until the first element that matches contains all these texts. */
    String await(String selector, String... parts) {
        return awaitValue(
                selector + " shows " + List.of(parts),
                () -> browser.text(selector),
                text -> Stream.of(parts).allMatch(text::contains));
    }

    String awaitText(String selector, Predicate<String> condition) {
        return awaitValue(selector, () -> browser.text(selector), condition);
    }

    void awaitScript(String expression, String expected) {
        awaitValue(expression + " is " + expected, () -> value(expression), expected::equals);
    }

    String value(String expression) {
        return String.valueOf(browser.evaluate(expression));
    }

    /** Returns the texts of all visible elements that match, one per line. */
    String visible(String selector) {
        return value("[...document.querySelectorAll(" + Json.quote(selector) + ")]"
                + ".filter((part) => part.checkVisibility()).map((part) => part.innerText).join('\\n')");
    }

    void assertNothingLooksGood() {
        assertEquals("", visible(".ok"));
    }

    /** Waits until an element lies wholly within the window. */
    void awaitInView(String selector) {
        awaitScript(
                "(({ top, left, bottom, right, height }) => height > 0 && top >= 0 && left >= 0 && bottom <= innerHeight + 1"
                        + " && right <= innerWidth)(document.querySelector(" + Json.quote(selector)
                        + ").getBoundingClientRect())",
                "true");
    }

    void awaitNotClipped(String selector) {
        awaitScript(
                "[...document.querySelectorAll(" + Json.quote(selector) + ")]"
                        + ".filter((box) => box.scrollWidth > box.clientWidth).map((box) => box.innerText).join()",
                "");
    }

    /** Runs these statements on the {@code data} of each later response to a poll of the state. */
    void alterState(String statements) {
        browser.evaluate("""
                (() => {
                  const original = window.fetch;
                  window.fetch = async (url, options) => {
                    const response = await original(url, options);
                    if (!url.includes('/state')) return response;
                    const envelope = await response.json();
                    ((data) => { %s })(envelope.data);
                    return Response.json(envelope);
                  };
                })()""".formatted(statements));
    }

    String awaitValue(String what, Supplier<String> value, Predicate<String> condition) {
        AtomicReference<String> last = new AtomicReference<>("");
        try {
            return Awaitility.await(what)
                    .atMost(Patience.of(20))
                    .pollDelay(Duration.ZERO)
                    .pollInterval(Duration.ofMillis(100))
                    .failFast(() -> assertEquals(List.of(), browser.complaints()))
                    // A page that reloads fails the call that is under way.
                    .ignoreExceptionsInstanceOf(WebDriverException.class)
                    .until(() -> last.updateAndGet(_ -> value.get()), condition);
        } catch (ConditionTimeoutException e) {
            throw new AssertionError(what + ": not in time, but " + Json.quote(String.valueOf(last.get())), e);
        }
    }
}
