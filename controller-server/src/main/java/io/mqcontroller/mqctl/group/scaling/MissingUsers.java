package io.mqcontroller.mqctl.group.scaling;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;

/** Names the users that the new group would reject. {@code mqctl} does not copy passwords. */
record MissingUsers(SortedSet<String> names, List<String> obstacles) {
    MissingUsers() {
        this(new TreeSet<>(), new ArrayList<>());
    }

    /**
     * Compares two lists, each of which is empty if its broker does not enforce it.
     *
     * @param copy the command that copies the entries, without its last argument
     * @param prefix what that command expects before each name
     */
    void compare(
            Optional<Set<String>> source,
            Optional<Set<String>> target,
            Set<String> ignored,
            String copy,
            String prefix) {
        List<String> missing = source.orElse(Set.of()).stream()
                .filter(user -> target.isPresent() && !target.get().contains(user) && !ignored.contains(user))
                .sorted()
                .toList();
        if (!missing.isEmpty()) {
            names.addAll(missing);
            obstacles.add("the group would reject " + String.join(", ", missing) + "; run \"" + copy + " " + prefix
                    + String.join("," + prefix, missing) + "\", or add --without-users");
        }
    }
}
