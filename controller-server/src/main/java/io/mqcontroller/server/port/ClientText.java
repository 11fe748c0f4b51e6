package io.mqcontroller.server.port;

/** Bounds text from clients before it is kept, logged or shown. */
public final class ClientText {
    private ClientText() {}

    /** The first characters of the text, on one line. */
    public static String cut(String text, int maxChars) {
        String start = text.length() > maxChars ? text.substring(0, maxChars) + "..." : text;
        StringBuilder line = new StringBuilder(start.length());
        start.chars().forEach(letter -> line.append(Character.isISOControl(letter) ? '?' : (char) letter));
        return line.toString();
    }
}
