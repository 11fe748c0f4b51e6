package io.mqcontroller.aged;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.lang.reflect.Field;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import org.jspecify.annotations.NullMarked;

/** Maps a large file of which only a few pages are written. */
@NullMarked
final class SparseFile {
    private SparseFile() {}

    static ByteBuffer map(Path path, long bytes) throws IOException {
        try (RandomAccessFile file = new RandomAccessFile(path.toFile(), "rw")) {
            return file.getChannel().map(FileChannel.MapMode.READ_WRITE, 0, bytes);
        }
    }

    /** The JVM would keep the mapping until a garbage collection, and the store's disk could not be unmounted meanwhile. */
    static void unmap(ByteBuffer mapping) throws IOException {
        try {
            Class<?> unsafe = Class.forName("sun.misc.Unsafe");
            Field instance = unsafe.getDeclaredField("theUnsafe");
            instance.setAccessible(true);
            unsafe.getMethod("invokeCleaner", ByteBuffer.class).invoke(instance.get(null), mapping);
        } catch (ReflectiveOperationException e) {
            throw new IOException("this JVM cannot unmap a file", e);
        }
    }
}
