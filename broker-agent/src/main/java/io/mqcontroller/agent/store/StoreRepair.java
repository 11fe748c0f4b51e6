package io.mqcontroller.agent.store;

import io.mqcontroller.shared.files.FileSync;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * Repairs a store before its broker opens it, as far as that needs no decision. Files that are replaced are kept beside
 * it.
 */
public final class StoreRepair {
    private StoreRepair() {}

    /** Does what {@link Finding.Remedy} says, unless one of the findings is to be refused: then nothing is touched. */
    public static void repair(List<Finding> findings) throws IOException {
        if (findings.stream().anyMatch(finding -> finding.remedy() == Finding.Remedy.REFUSE)) {
            return;
        }
        for (Finding finding : findings) {
            Path file = finding.file();
            Path backup = backupOf(file);
            if (finding.remedy() == Finding.Remedy.BEGIN_ANEW) {
                for (Path damaged : List.of(file, backup)) {
                    if (Files.exists(damaged)) {
                        Files.move(damaged, free(damaged));
                    }
                }
            } else {
                // The file is there at each moment: a broker without an identity would get a second one.
                Files.copy(file, free(file));
                Path whole = finding.remedy() == Finding.Remedy.TAKE_BACKUP ? backup : SyncedCopies.copyOf(file);
                FileSync.replace(file, Files.readAllBytes(whole));
            }
        }
    }

    /** Where RocketMQ keeps the last but one content of a small file; the agent does the same for the identity. */
    public static Path backupOf(Path file) {
        return file.resolveSibling(file.getFileName() + ".bak");
    }

    private static Path free(Path file) {
        for (int i = 1; ; i++) {
            Path name = file.resolveSibling(file.getFileName() + ".damaged-" + i);
            if (!Files.exists(name)) {
                return name;
            }
        }
    }
}
