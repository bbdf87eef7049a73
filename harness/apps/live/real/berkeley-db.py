"""One site of a replicated Berkeley DB. It sells seats, and says what happens in lines of JSON.

berkeley-db.ts starts this program for `npm run live 08 berkeley-db`, and reads those lines as events. It sends the
lines `cut` and `heal` to stdin, which begin and end a network partition. When stdin closes, the program ends.
"""
import ctypes, json, os, queue, signal, socket, struct, sys, threading, time
from bsddb3 import db

name, port, others_port = sys.argv[1], int(sys.argv[2]), int(sys.argv[3])
is_new, is_first = not os.path.exists('seats'), name == 'athens'
HERE = '127.0.0.1'
SELL_EVERY_S = 0.2


def now_ms():
    return time.monotonic_ns() / 1e6


def say(kind, at=None, **data):
    os.write(1, (json.dumps({'kind': kind, 'at': at or now_ms(), 'data': data}) + '\n').encode())


# ── A cut cable ──────────────────────────────────────────────────────────────────────────────────

# A packet filter that keeps 0 bytes of each packet. Linux lets anybody filter their own sockets.
KEEP_NOTHING = ctypes.create_string_buffer(struct.pack('HBBI', 6, 0, 0, 0))
FILTER = struct.pack('HP', 1, ctypes.addressof(KEEP_NOTHING))
SO_ATTACH_FILTER, SO_DETACH_FILTER = 26, 27


def each_socket(act):
    for file in os.listdir('/proc/self/fd'):
        try:
            own = socket.socket(fileno=int(file))
        except OSError:
            continue  # It's something else.
        try:
            if own.family == socket.AF_INET:
                act(own)
        except OSError:
            pass  # It has just been closed.
        finally:
            own.detach()


def cut(own):
    own.setsockopt(socket.SOL_SOCKET, SO_ATTACH_FILTER, FILTER)


def heal(own):
    if own.getsockopt(socket.SOL_SOCKET, socket.SO_ACCEPTCONN):
        own.setsockopt(socket.SOL_SOCKET, SO_DETACH_FILTER, 0)
    else:
        own.shutdown(socket.SHUT_RDWR)  # TCP would wait for seconds. A new connection doesn't.


# ── The database ─────────────────────────────────────────────────────────────────────────────────

inbox = queue.SimpleQueue()


def read_orders():
    for line in sys.stdin:
        inbox.put((now_ms(), line.strip()))
    os._exit(0)


threading.Thread(target=read_orders, daemon=True).start()
# Its log comes line by line, and not when the buffer is full.
libc = ctypes.CDLL(None)
libc.setvbuf(ctypes.c_void_p.in_dll(libc, 'stdout'), None, 1, 0)
signal.signal(signal.SIGALRM, lambda *_: None)

env = db.DBEnv()
env.set_event_notify(lambda _, event, __: inbox.put((now_ms(), event)))
env.set_verbose(db.DB_VERB_REP_ELECT, True)
for number, role in ((port, db.DB_LOCAL_SITE), (others_port, db.DB_BOOTSTRAP_HELPER)):
    site = env.repmgr_site(HERE, number)
    site.set_config(role, True)
    if role == db.DB_LOCAL_SITE and is_first:
        site.set_config(db.DB_GROUP_CREATOR, True)
    site.close()
for timeout, ms in (
    (db.DB_REP_HEARTBEAT_SEND, 100),
    (db.DB_REP_HEARTBEAT_MONITOR, 1_000),
    (db.DB_REP_ELECTION_TIMEOUT, 500),
    (db.DB_REP_ELECTION_RETRY, 500),
    (db.DB_REP_CONNECTION_RETRY, 200),
    (db.DB_REP_ACK_TIMEOUT, 100),
):
    env.rep_set_timeout(timeout, ms * 1000)
env.rep_set_request(4_000, 64_000)  # In µs, too: how long it waits before it asks again for what it lacks.
env.open(
    '.',
    db.DB_CREATE | db.DB_RECOVER | db.DB_THREAD
    | db.DB_INIT_REP | db.DB_INIT_LOCK | db.DB_INIT_LOG | db.DB_INIT_MPOOL | db.DB_INIT_TXN,
)
while True:
    try:
        env.repmgr_start(2, db.DB_REP_MASTER if is_new and is_first else db.DB_REP_ELECTION)
        break
    except db.DBError:
        time.sleep(0.05)  # The first site isn't up yet.

leads, has_leader, is_up, refused, has_copied = False, True, False, False, False
table, sold = None, []


def seats():
    """The table. Each change of leader makes the old handle useless."""
    global table
    if table is None:
        table = db.DB(env)
        how = db.DB_AUTO_COMMIT | db.DB_THREAD | (db.DB_CREATE if leads else 0)
        table.open('seats', None, db.DB_RECNO, how)
    return table


def forget_table():
    global table
    old, table = table, None
    try:
        if old is not None:
            old.close()
    except db.DBError:
        pass  # It was useless already.


def sell():
    """Sells the next seat. Only the leader can do that, so customers ask anybody else if there's no leader."""
    global refused
    # While the leader changes, Berkeley DB sleeps for 5 s in a write, and then refuses it. A signal wakes it.
    signal.setitimer(signal.ITIMER_REAL, 0.05, 0.05)
    try:
        seat = seats().append(name.encode())
        sold.append(seat)
        say('note', text='done', about={'responded': True, 'seat': seat})
    except db.DBError as error:
        forget_table()
        if not leads and not refused and 'read-only' in str(error):
            refused = True
            say('note', text=f"can't sell seat {len(seats()) + 1}: its database is read-only", tone='bad')
    finally:
        signal.setitimer(signal.ITIMER_REAL, 0)


def count_lost():
    """Says which sales are gone, now that it has what the leader has."""
    try:
        lost = [seat for seat in sold if seats().get(seat) != name.encode()]
    except db.DBError:
        return forget_table()  # It's still being copied.
    sold.clear()
    if lost:
        say('note', text=f'has lost {len(lost)} of its sales, from seat {lost[0]} on', tone='bad')


def happened(at, event):
    global leads, has_leader, is_up, refused, has_copied
    if event in (db.DB_EVENT_REP_MASTER, db.DB_EVENT_REP_STARTUPDONE):
        forget_table()
        if not is_up:
            say('start' if is_new else 'restart', at)
        is_up = True
    if event == db.DB_EVENT_REP_MASTER:
        leads, has_leader, has_copied = True, True, False
        # Two leaders can have the same generation, so the time says who's the newer one.
        say('note', at, text=f"leads generation {env.rep_stat()['gen']}", about={'leads': at})
    elif event == db.DB_EVENT_REP_CLIENT:
        leads = has_copied = False
    elif event == db.DB_EVENT_REP_ELECTION_FAILED:
        has_leader = False
    elif event == db.DB_EVENT_REP_NEWMASTER:
        has_leader, refused = True, False
    elif event == db.DB_EVENT_REP_STARTUPDONE:
        has_copied = True


next_sale = time.monotonic()
while True:
    try:
        at, what = inbox.get(timeout=max(0, next_sale - time.monotonic()))
        if isinstance(what, str):
            # New connections don't get through either, because the socket that listens is cut, too.
            each_socket(cut if what == 'cut' else heal)
        else:
            happened(at, what)
    except queue.Empty:
        next_sale = time.monotonic() + SELL_EVERY_S
        if has_copied and sold:
            count_lost()
        if is_up and (leads or not has_leader):
            sell()
