package io.mqcontroller.agent.log.comparison;

import io.mqcontroller.agent.log.comparison.decide.ByteRange;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.zip.CRC32C;
import org.apache.rocketmq.common.UtilAll;
import org.apache.rocketmq.common.message.MessageDecoder;
import org.apache.rocketmq.common.message.MessageExt;
import org.apache.rocketmq.store.MappedFileQueue;
import org.apache.rocketmq.store.SelectMappedBufferResult;
import org.apache.rocketmq.store.logfile.MappedFile;

/** A commit log on disk, of some files full of messages, opened as RocketMQ opens it. */
final class LogOnDisk implements LogCopy {
    static final int FILE_BYTES = 64 << 10;
    private static final int FILES = 4;

    final Path folder;
    final LogFiles files;
    private final MappedFileQueue queue;

    /** What lies in the folder; messages are written there if it is empty. */
    LogOnDisk(Path folder) throws Exception {
        this.folder = folder;
        if (!Files.exists(folder)) {
            Files.createDirectories(folder);
            for (int i = 0; i < FILES; i++) {
                Files.write(file(i), messages((long) i * FILE_BYTES));
            }
        }
        queue = new MappedFileQueue(folder.toString(), FILE_BYTES, null);
        queue.load();
        files = new LogFiles(queue, FILE_BYTES, () -> (long) FILES * FILE_BYTES);
    }

    ByteRange whole() {
        return new ByteRange(0, (long) FILES * FILE_BYTES);
    }

    Path file(int number) {
        return folder.resolve(UtilAll.offset2FileName((long) number * FILE_BYTES));
    }

    /** Changes what lies on the disk, whether RocketMQ has it open or not. */
    void damage(long offset, byte... bytes) throws IOException {
        try (RandomAccessFile file =
                new RandomAccessFile(file((int) (offset / FILE_BYTES)).toFile(), "rw")) {
            file.seek(offset % FILE_BYTES);
            file.write(bytes);
        }
    }

    private static byte[] messages(long begin) throws Exception {
        ByteArrayOutputStream file = new ByteArrayOutputStream();
        while (FILE_BYTES - file.size() > 2_000) {
            MessageExt message = new MessageExt();
            message.setTopic("orders");
            message.setBody(("message " + (begin + file.size())).repeat(20).getBytes(StandardCharsets.US_ASCII));
            message.setBodyCRC(UtilAll.crc32(message.getBody()));
            message.setCommitLogOffset(begin + file.size());
            message.setBornHost(new InetSocketAddress("127.0.0.1", 1));
            message.setStoreHost(new InetSocketAddress("127.0.0.1", 2));
            message.setKeys("key" + file.size());
            file.writeBytes(MessageDecoder.encode(message, false));
        }
        file.writeBytes(ByteBuffer.allocate(FILE_BYTES - file.size())
                .putInt(FILE_BYTES - file.size())
                .putInt(MessageDecoder.BLANK_MAGIC_CODE)
                .array());
        return file.toByteArray();
    }

    @Override
    public long begin() {
        return queue.getFirstMappedFile().getFileFromOffset();
    }

    @Override
    public byte[] read(long from, int length) {
        ByteArrayOutputStream read = new ByteArrayOutputStream();
        while (read.size() < length) {
            long offset = from + read.size();
            MappedFile file = queue.findMappedFileByOffset(offset);
            if (file == null) {
                break;
            }
            SelectMappedBufferResult part = file.selectMappedBuffer((int) (offset % FILE_BYTES));
            byte[] bytes = new byte[Math.min(part.getSize(), length - read.size())];
            part.getByteBuffer().get(bytes);
            part.release();
            read.writeBytes(bytes);
        }
        return read.toByteArray();
    }

    @Override
    public List<Integer> checksums(long from, int blockBytes, int blocks) {
        List<Integer> sums = new ArrayList<>();
        for (int i = 0; i < blocks; i++) {
            byte[] block = read(from + (long) i * blockBytes, blockBytes);
            if (block.length < blockBytes) {
                break;
            }
            CRC32C sum = new CRC32C();
            sum.update(block);
            sums.add((int) sum.getValue());
        }
        return sums;
    }
}
