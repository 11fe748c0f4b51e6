package io.mqcontroller.it.process;

import java.nio.file.Path;

/**
 * The programs of one build of this project.
 *
 * @param folder whose {@code bin} has them: a built checkout, or the unpacked archive of a release
 */
public record Product(Path folder) {
    /** The system property that names another product than that of the checkout. */
    public static final String PROPERTY = "it.product";

    public Product {
        folder = folder.toAbsolutePath().normalize();
    }

    /** The one that is tried: system property {@code it.product}, else that of the checkout. */
    public static Product underTest() {
        String given = System.getProperty(PROPERTY);
        return new Product(given == null ? Checkout.root() : Path.of(given));
    }

    /** The previous release: system property {@code it.previous}, else the build that {@code .ci/nightly} provides. */
    public static Product previous() {
        return new Product(Checkout.root().resolve(System.getProperty("it.previous", "target/previous-release")));
    }

    /** The launcher of our daemon. */
    public Path controller() {
        return launcher("mqcontroller");
    }

    /** The launcher of the operator's command. */
    public Path mqctl() {
        return launcher("mqctl");
    }

    /** The launcher of a name server, with or without a controller in it. */
    public Path nameServer() {
        return launcher("mqnamesrv");
    }

    /** The launcher of a broker with the agent. */
    public Path broker() {
        return launcher("mqbroker");
    }

    private Path launcher(String name) {
        return Checkout.existing(folder.resolve("bin").resolve(name));
    }
}
