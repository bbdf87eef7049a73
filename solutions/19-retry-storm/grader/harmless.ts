// Known mistakes that do no harm in another design, so that the tests have to let them pass there.
export default [
  {
    design: 'throttles like gRPC',
    mistakes: ['earns a whole retry with each success'],
    because:
      'Every failure costs a token here too, and retries stop while half of the tokens are gone. So if half of the tries fail, it only retries about one request in five.',
  },
  {
    design: 'a bucket like AWS',
    mistakes: ['earns a whole retry with each success'],
    because: 'This bucket has its own refunds, and never reads the changed constant.',
  },
  {
    design: 'a budget like Finagle',
    mistakes: ['earns a whole retry with each success'],
    because: 'This budget counts requests and retries, and never reads the changed constant.',
  },
  {
    design: 'like Envoy',
    mistakes: ['earns a whole retry with each success'],
    because: 'This client counts open requests, and never reads the changed constant.',
  },
  {
    design: 'like Envoy',
    mistakes: ['has next to no queue'],
    because: 'This server has its own limit for the queue, and never reads the changed constant.',
  },
  {
    design: 'refills by a timer',
    mistakes: ['earns a whole retry with each success'],
    because: 'Only the timer earns tokens here, and it never reads the changed constant.',
  },
  {
    design: 'earns few tokens',
    mistakes: ['earns a whole retry with each success'],
    because: 'This client has its own rate, and never reads the changed constant.',
  },
];
