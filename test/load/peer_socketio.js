// A broadcast server built on https://socket.io, for comparison.
const [address, folder] = process.argv.slice(2)
const fs = require('fs')
const [host, port] = address.split(':')
const server = require('https').createServer({ key: fs.readFileSync(folder + '/key.pem'), cert: fs.readFileSync(folder + '/cert.pem') })
const io = new (require('socket.io').Server)(server, { pingInterval: 24 * 3600 * 1000, pingTimeout: 3600 * 1000 })
io.on('connection', socket => socket.on('event', data => io.emit('event', data)))
server.listen(port, host)
