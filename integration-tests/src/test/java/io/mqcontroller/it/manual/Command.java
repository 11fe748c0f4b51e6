package io.mqcontroller.it.manual;

import java.util.List;
import java.util.function.Supplier;

/** Runs one command of a page on one machine. */
public final class Command {
    private final Site site;
    private final String machine;
    private final Supplier<String> text;

    Command(Site site, String machine, Supplier<String> text) {
        this.site = site;
        this.machine = machine;
        this.text = text;
    }

    public Command on(String other) {
        return new Command(site, other, text);
    }

    /** Appends options to its last line, where the page mentions them in a sentence. */
    public Command with(String options) {
        return new Command(site, machine, () -> text() + " " + options);
    }

    /** The command with its placeholders filled in, for a caller that runs it in another way. */
    public String text() {
        return text.get();
    }

    public void run() {
        shows("");
    }

    public void runOn(List<String> machines) {
        machines.forEach(each -> on(each).run());
    }

    public String shows(String expected) {
        return site.run(machine, text(), expected);
    }

    /** Repeats the command until it succeeds with this output. */
    public String until(String expected) {
        return site.await(machine, text(), expected);
    }
}
