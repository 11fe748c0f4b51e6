package io.mqcontroller.shared.text;

/** Makes a noun or a verb in a message agree with a number. */
public final class Plural {
    private Plural() {}

    /** Returns "1 master" or "2 masters": for a noun whose plural adds an s. */
    public static String count(long number, String singular) {
        return count(number, singular, singular + "s");
    }

    /** Returns "1 entry" or "2 entries", "1 replica is" or "2 replicas are". */
    public static String count(long number, String singular, String plural) {
        return number + " " + form(number, singular, plural);
    }

    /** Returns the words without the number: "has" or "have". */
    public static String form(long number, String singular, String plural) {
        return number == 1 ? singular : plural;
    }
}
